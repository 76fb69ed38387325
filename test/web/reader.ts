// Who looks at a page, for tests of what pages say: a visit without a request or a service.
import { randomUUID } from 'node:crypto';
import type { FastifyRequest } from 'fastify';
import { communityView, FOUNDING_RULES, type CharterEvent } from '#community';
import { after, msOf, type Event, type Instant, type Viewer } from '#kernel';
import { NameIndex } from '#community/directory/name-index.service.ts';
import { Visit, type RefusedForm } from '#web/visit.ts';
import { NOON, recorded } from '../support/given.ts';
import { tablesAfter } from '../support/memory-tables.ts';
import { VISITOR } from '../support/visitor.ts';

export const COMMUNITY = randomUUID();

const founded = (timeZone: string, rules: Partial<typeof FOUNDING_RULES>): CharterEvent => ({
  type: 'CommunityFounded',
  data: {
    community: COMMUNITY,
    name: 'Rivermouth',
    timeZone,
    language: 'en',
    charterText: 'What we reclaim is ours.',
    firstFounder: 'zara',
    firstFounderName: 'Zara',
    rules: { ...FOUNDING_RULES, privateDecisions: false, ...rules },
    founderInvitations: [{ invitation: 'second', codeHash: 'h', expiresAt: after(NOON, { days: 14 }) }],
  },
});

export interface Reading {
  readonly timeZone?: string;
  readonly rules?: Partial<typeof FOUNDING_RULES>;
  readonly refused?: RefusedForm;
  readonly language?: 'en' | 'de';
  readonly viewer?: Viewer;
  readonly now?: Instant;
  /** Position of the past that is read. */
  readonly asOf?: number;
  /** What has happened to people and parties since the founding. */
  readonly events?: readonly Event[];
}

export function reader({
  language = 'en',
  viewer = VISITOR,
  now = NOON,
  asOf,
  events = [],
  timeZone = 'UTC',
  rules = {},
  refused,
}: Reading = {}): Visit {
  const past = recorded([founded(timeZone, rules), ...events]);
  return new Visit({
    request: { url: '/', headers: {}, query: {}, params: {} } as unknown as FastifyRequest,
    viewer,
    language,
    position: asOf ?? past.length,
    isPast: asOf !== undefined,
    now: msOf(now),
    people: tablesAfter(communityView, past),
    refused,
    hasOwnSignIns: true,
    sendsEmail: false,
    evidenceLimit: 1024 * 1024,
    open: (sealed) => sealed,
    names: new NameIndex((sealed) => sealed),
    positionAt: () => past.length,
    read: (view) => Promise.resolve(tablesAfter(view, past)),
  });
}
