// Pages take turns, one for each round of the event loop. So ballots get through while a hall's phones all refresh, and
// a client that has given up is noticed before its page is made.
import type { ServerResponse } from 'node:http';
import type { FastifyInstance } from 'fastify';
import { asksForPage } from './representation.ts';

/** The most refreshes under way at once. They may all wait for a view, and then be rendered back to back. */
const MAX_REFRESHES = 8;
/** A slow one stops counting after this long, in ms, so that a few cannot hold up the rest. */
const COUNTED_MS = 250;

interface Waiter {
  readonly response: ServerResponse;
  readonly start: () => void;
}

const isGone = ({ socket }: ServerResponse): boolean => socket?.writable === false;

export class PageLine {
  private readonly byHand: Waiter[] = [];
  private readonly refreshes: Waiter[] = [];
  private refreshing = 0;
  private isTurnDue = false;
  private hasNewConnection = false;

  /** `start` is never called if the client goes first. A page that somebody has opened goes before any refresh. */
  join(response: ServerResponse, isRefresh: boolean, start: () => void): void {
    (isRefresh ? this.refreshes : this.byHand).push({ response, start });
    this.scheduleTurn();
  }

  /** Node accepts one connection a round. More may be waiting, so the next round renders no refresh. */
  noteConnection(): void {
    this.hasNewConnection = true;
  }

  private scheduleTurn(): void {
    if (this.isTurnDue) return;
    this.isTurnDue = true;
    setImmediate(() => this.takeTurn());
  }

  private takeTurn(): void {
    this.isTurnDue = false;
    const isRefresh = this.byHand.length === 0;
    if (isRefresh && this.refreshing >= MAX_REFRESHES) return;
    const givesWay = isRefresh && this.hasNewConnection;
    this.hasNewConnection = false;
    if (givesWay) return this.scheduleTurn();
    const next = (isRefresh ? this.refreshes : this.byHand).shift();
    if (!next) return;
    this.scheduleTurn();
    if (isGone(next.response)) return;
    if (isRefresh) this.countRefresh(next.response);
    next.start();
  }

  private countRefresh(response: ServerResponse): void {
    const release = (): void => {
      clearTimeout(timer);
      response.off('close', release);
      this.refreshing -= 1;
      this.scheduleTurn();
    };
    const timer = setTimeout(release, COUNTED_MS);
    response.on('close', release);
    this.refreshing += 1;
  }
}

/** It comes after the response cache, whose hits need no turn. */
export function lineUpPages(server: FastifyInstance): void {
  const line = new PageLine();
  server.server.on('connection', () => line.noteConnection());
  server.addHook('preHandler', (request, reply, done) => {
    if (request.method !== 'GET' || !asksForPage(request)) return done();
    line.join(reply.raw, request.headers['cache-control'] === 'no-cache', done);
  });
}
