// Sends alerts. The obligation runner calls it as if it were the command executor. It returns as soon as it has claimed
// a round, and then sends in the background. So a slow receiver delays neither the other receivers nor the next alarm.
import { setTimeout as sleep } from 'node:timers/promises';
import { defined, derivedId, instantOf, msOf, Rejection, SYSTEM_ACTOR, type Instant } from '#kernel';
import { unlessLagging, type CommandExecutor, type Submission } from '#runtime';
import type { RecordDeliveries, TakeAlertRound } from '../alert.commands.ts';
import { roundDurationMs, alertExpiryOf, type AlertOwed, type Delivery, type SendResult } from '../alert.ts';
import { RESPONSE_TIMEOUT_MS } from './http-post.ts';
import type { Receiver } from './receivers.ts';
import { prepareRound, type LateSends, type PendingSend, type Round, type RoundParts } from './round.ts';
import { PUSH_KEY, WebPush } from './web-push.ts';

export interface DispatcherParts extends RoundParts {
  readonly executor: Pick<CommandExecutor, 'execute' | 'commandNamed' | 'folds'>;
  /** A unique id for this process, which changes every time the service starts. */
  readonly run: string;
  /** If set, nothing is sent, and every receiver counts as having refused. */
  readonly isMuted?: boolean | undefined;
  /** Called with errors in the service itself, as opposed to failures at a receiver. The next round tries again. */
  readonly failed: (error: unknown) => void;
}

/** Send `BATCH` alerts at once, and the next batch `PACE` ms later, without waiting for responses. */
const BATCH = 50;
const PACE = 100;
/** No send starts in the last `MARGIN` ms of a round, so that every result is recorded before the next round. */
const MARGIN = RESPONSE_TIMEOUT_MS + 2_000;

const toDelivery = (to: Receiver, outcome: SendResult): Delivery => ({
  receiver: to.receiver,
  ...('webhook' in to ? { webhook: to.webhook.number } : { person: to.person }),
  ...outcome,
});

/**
 * How long until the first of the waits ends that receivers have asked for. Undefined if a receiver has asked for none,
 * because the rounds must then keep their usual times.
 */
function findShortestWait({ retries }: Round, now: number): number | undefined {
  const times = [...(retries?.values() ?? [])];
  if (!times.every((at) => at !== undefined)) return undefined;
  return times
    .map((at) => msOf(at) - now)
    .filter((wait) => wait > 0)
    .toSorted((a, b) => a - b)[0];
}

export class Dispatcher {
  private readonly parts: DispatcherParts;
  private readonly push: WebPush;
  private readonly rounds = new Set<Promise<void>>();
  private stopping = false;

  constructor(parts: DispatcherParts) {
    this.parts = parts;
    this.push = new WebPush(parts.secrets.key(PUSH_KEY), parts.site);
  }

  readonly commandNamed = (_name: string, body: object): object => body;

  /**
   * Claims a round of the alert and starts sending.
   * @returns the log position of the claim. If the first round has no receivers, nothing is claimed and it is 0. The
   * obligation then stays open until the alert is obsolete.
   * @throws Rejection AlertTakenElsewhere
   */
  async execute({ command, commandId }: Submission): Promise<{ readonly position: number }> {
    const { owed } = command as TakeAlertRound;
    const round = await prepareRound(owed, this.parts, this.push);
    // An empty round finishes an obsolete alert, which may have no event left to discharge it. A vote always has one.
    const mustFinish = round.isObsolete && owed.kind !== 'vote-closes';
    if (owed.round === 1 && round.sends.length === 0 && !round.findLate && !mustFinish) return { position: 0 };
    // Derive a command id that is unique to this process. The obligation's id is the same on every replica, so each
    // would take another's claim for its own retry, and all would send.
    const id = derivedId(commandId, this.parts.run);
    const waitMs = findShortestWait(round, this.parts.clock.now());
    const taken = await this.runCommand('TakeAlertRound', { owed, ...defined({ waitMs }) }, id);
    const sending = this.sendAll(owed, round, id, roundDurationMs(owed.round, waitMs))
      .catch(this.parts.failed)
      .finally(() => this.rounds.delete(sending));
    this.rounds.add(sending);
    return taken;
  }

  /** Resolves once all rounds in progress have been recorded. */
  async idle(): Promise<void> {
    await Promise.all(this.rounds);
  }

  async stop(): Promise<void> {
    this.stopping = true;
    await this.idle();
    await this.push.close();
  }

  /** Keeps asking while a view is being built. Undefined if the round runs out first; the next one then goes on. */
  private async awaitLateSends(find: () => Promise<LateSends>, hasTime: () => boolean): Promise<LateSends | undefined> {
    do {
      const found = await unlessLagging(find());
      if (found) return found;
      await sleep(PACE);
    } while (hasTime());
    return undefined;
  }

  /**
   * Sends to all receivers in batches. Results are recorded as they arrive, so that a page can show them while a slow
   * receiver is still pending.
   */
  private async sendAll(
    owed: AlertOwed,
    { title, subject = owed.subject, sends: known, findLate, retries }: Round,
    id: string,
    durationMs: number,
  ): Promise<void> {
    const { clock } = this.parts;
    const lastStart = clock.monotonic() + durationMs - MARGIN;
    const hasTime = () => !this.stopping && clock.monotonic() < lastStart;
    const sends = [...known];
    const answers: Delivery[] = [];
    const underWay = new Set<Promise<void>>();
    let begun = 0;
    let settled = 0;
    let records = 0;
    const startSend = (pending: PendingSend): void => {
      const { to } = pending;
      const sending = this.trySend(owed, pending, retries?.get(to.receiver)).then((outcome) => {
        underWay.delete(sending);
        // A phone that is gone may have been a contact's last. The next round then goes to the keepers and stewards.
        const needsAnotherRound =
          outcome.cause === 'Unavailable' || (outcome.cause === 'Gone' && owed.kind === 'alarm');
        if (!needsAnotherRound) settled += 1;
        const isKnown = to.wasTried && (outcome.cause === 'Unavailable' || outcome.cause === 'Expired');
        if (!isKnown || outcome.retryAt) answers.push(toDelivery(to, outcome));
      });
      underWay.add(sending);
      begun += 1;
    };
    let knowsAll = !findLate;
    if (findLate) {
      const finding = this.awaitLateSends(findLate, hasTime)
        .then((late) => {
          sends.push(...(late?.sends ?? []));
          knowsAll = late?.isFinal ?? false;
        }, this.parts.failed)
        .finally(() => underWay.delete(finding));
      underWay.add(finding);
    }
    const mayStartMoreSends = () => begun < sends.length && hasTime();
    do {
      if (mayStartMoreSends()) sends.slice(begun, begun + BATCH).forEach(startSend);
      await (mayStartMoreSends() ? sleep(PACE) : Promise.race([sleep(PACE), Promise.all(underWay)]));
      const body: RecordDeliveries = {
        owed: { ...owed, subject },
        title,
        deliveries: answers.splice(0),
        isLast: knowsAll && settled === sends.length,
      };
      if (body.deliveries.length > 0 || body.isLast)
        await this.runCommand('RecordDeliveries', body, derivedId(id, String((records += 1))));
      if (body.isLast) return;
    } while (mayStartMoreSends() || underWay.size > 0 || answers.length > 0);
  }

  /**
   * Sends to one receiver, and never throws. An error for one person, such as a missing key, must not stop the alarm
   * from reaching the others.
   */
  private async trySend(owed: AlertOwed, { to, send }: PendingSend, retryAt: Instant | undefined): Promise<SendResult> {
    const { clock, isMuted } = this.parts;
    if (isMuted) return { cause: 'Refused' };
    const expiry = alertExpiryOf(owed, 'webhook' in to ? 'webhook' : 'phone');
    if (clock.now() >= expiry) return { cause: 'Expired' };
    if (retryAt !== undefined && clock.now() < msOf(retryAt)) return { cause: 'Unavailable' };
    try {
      const { waitMs, ...outcome } = await send();
      if (outcome.cause === 'Unavailable' && waitMs !== undefined)
        return { ...outcome, retryAt: instantOf(Math.min(clock.now() + waitMs, expiry)) };
      if (outcome.cause === 'Gone' && 'person' in to) await this.dropSubscription(to.person, to.receiver);
      return outcome;
    } catch (error) {
      this.parts.failed(error);
      return { cause: 'Unavailable' };
    }
  }

  private async dropSubscription(person: string, subscription: string): Promise<void> {
    try {
      await this.runCommand('DropSubscription', { person, subscription }, derivedId(subscription, 'gone'));
    } catch (error) {
      if (!(error instanceof Rejection && error.name === 'AlertsAlreadyOff')) throw error;
    }
  }

  private runCommand(name: string, body: object, commandId: string): Promise<{ readonly position: number }> {
    const { executor } = this.parts;
    return executor.execute({ command: executor.commandNamed(name, body), actor: SYSTEM_ACTOR, commandId });
  }
}
