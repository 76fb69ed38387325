// Sends alerts. The obligation runner calls it as if it were the command executor. It returns as soon as it has claimed
// a round, and then sends in the background. So a slow receiver delays neither the other receivers nor the next alarm.
import { setTimeout as sleep } from 'node:timers/promises';
import { readCommunity, communityView, pickNoticeLanguage } from '#community';
import { derivedId, instantOf, Rejection, SYSTEM_ACTOR, type Clock } from '#kernel';
import { noticesView } from '../../notices/index.ts';
import { runInSteps, type CommandExecutor, type Secrets, type Submission, type Views } from '#runtime';
import type { RecordDeliveries, TakeAlertRound } from '../alert.commands.ts';
import { roundDurationMs, alertExpiryOf, type AlertOwed, type Delivery, type SendResult } from '../alert.ts';
import { alertsView } from '../alerts.view.ts';
import { addressAlert, type ReadView } from './addressing.ts';
import { buildPushMessage, buildWebhookPayload } from './messages.ts';
import { RESPONSE_TIMEOUT_MS } from './http-post.ts';
import { findWaitingReceivers, type Receiver } from './receivers.ts';
import { PUSH_KEY, WebPush } from './web-push.ts';
import type { WebhookTarget } from '../webhook-option/index.ts';
import { sendWebhook } from './webhook.ts';

export interface DispatcherParts {
  readonly executor: Pick<CommandExecutor, 'execute' | 'commandNamed'>;
  readonly views: Views;
  readonly log: { head(): { readonly position: number } };
  readonly secrets: Pick<Secrets, 'open' | 'key'>;
  readonly clock: Clock;
  readonly site: { readonly url: string };
  readonly webhooks: readonly WebhookTarget[];
  /** A unique id for this process, which changes every time the service starts. */
  readonly run: string;
  /** Called with errors in the service itself, as opposed to failures at a receiver. The next round tries again. */
  readonly failed: (error: unknown) => void;
}

/** Send `BATCH` alerts at once, and the next batch `PACE` ms later, without waiting for responses. */
const BATCH = 50;
const PACE = 100;
/** No send starts in the last `MARGIN` ms of a round, so that every result is recorded before the next round. */
const MARGIN = RESPONSE_TIMEOUT_MS + 2_000;

interface PendingSend {
  readonly to: Receiver;
  readonly send: () => Promise<SendResult>;
}

interface Round {
  /** What the list of undelivered alerts calls the alert. */
  readonly title: string;
  readonly errands: readonly PendingSend[];
  readonly isObsolete?: true;
}

const toDelivery = (to: Receiver, outcome: SendResult): Delivery => ({
  receiver: to.receiver,
  ...('webhook' in to ? { webhook: to.webhook.number } : { person: to.person }),
  ...outcome,
});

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
    const round = await this.prepareRound(owed);
    // An empty round finishes an obsolete alert, which may have no event left to discharge it. A vote always has one.
    const mustFinish = round.isObsolete && owed.kind !== 'vote-closes';
    if (owed.round === 1 && round.errands.length === 0 && !mustFinish) return { position: 0 };
    // Derive a command id that is unique to this process. The obligation's id is the same on every replica, so each
    // would take another's claim for its own retry, and all would send.
    const id = derivedId(commandId, this.parts.run);
    const taken = await this.runCommand('TakeAlertRound', { owed }, id);
    const sending = this.sendAll(owed, round, id)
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

  private async prepareRound(owed: AlertOwed): Promise<Round> {
    const { views, log, clock, site, webhooks } = this.parts;
    const { position } = log.head();
    const read: ReadView = async (view) => (await views.read(view, { asOf: position, waitFor: position })).tables;
    const [about, community, alerts, notices] = await Promise.all([
      addressAlert(owed, read, instantOf(clock.now())),
      read(communityView),
      read(alertsView),
      read(noticesView),
    ]);
    const here = readCommunity(community);
    if (!about || !here) return { title: '', errands: [], isObsolete: true };

    const place = { timeZone: here.timeZone, url: site.url };
    const sendToReceiver = async (to: Receiver): Promise<SendResult> => {
      if ('webhook' in to)
        return sendWebhook(
          to.webhook,
          owed.alert,
          buildWebhookPayload(to.webhook, owed, about, pickNoticeLanguage(here.language), place),
        );
      if (!to.device) return { cause: 'NoDevice' };
      const { device, person } = to;
      const [endpoint, p256dh, auth] = [device.endpoint, device.p256dh, device.auth].map((sealed) =>
        this.parts.secrets.open(sealed),
      );
      // Decryption fails once the person's key has been destroyed.
      if (!endpoint || !p256dh || !auth) return { cause: 'Gone' };
      const chosen = notices.contact.get(person)?.language ?? null;
      const language = pickNoticeLanguage(chosen, device.language ?? null, here.language);
      return this.push.send({ endpoint, p256dh, auth }, buildPushMessage(owed, about, language, place, clock.now()));
    };
    const receivers = await runInSteps(findWaitingReceivers(owed, about, alerts, webhooks));
    const title = owed.kind === 'vote-closes' ? '' : about.facts.title;
    return { title, errands: receivers.map((to) => ({ to, send: () => sendToReceiver(to) })) };
  }

  /**
   * Sends to all receivers in batches. Results are recorded as they arrive, so that a page can show them while a slow
   * receiver is still pending.
   */
  private async sendAll(owed: AlertOwed, { title, errands }: Round, id: string): Promise<void> {
    const { clock } = this.parts;
    const lastStart = clock.monotonic() + roundDurationMs(owed.round) - MARGIN;
    const answers: Delivery[] = [];
    const underWay = new Set<Promise<void>>();
    let [begun, settled, records] = [0, 0, 0];
    const startSend = (errand: PendingSend): void => {
      const { to } = errand;
      const sending = this.trySend(owed, errand).then((outcome) => {
        underWay.delete(sending);
        if (outcome.cause !== 'Unavailable') settled += 1;
        const isKnown = to.wasTried && (outcome.cause === 'Unavailable' || outcome.cause === 'Expired');
        if (!isKnown) answers.push(toDelivery(to, outcome));
      });
      underWay.add(sending);
      begun += 1;
    };
    const mayStartMoreSends = () => begun < errands.length && !this.stopping && clock.monotonic() < lastStart;
    do {
      if (mayStartMoreSends()) errands.slice(begun, begun + BATCH).forEach(startSend);
      await (mayStartMoreSends() ? sleep(PACE) : Promise.race([sleep(PACE), Promise.all(underWay)]));
      const body: RecordDeliveries = { owed, title, deliveries: answers.splice(0), isLast: settled === errands.length };
      if (body.deliveries.length > 0 || body.isLast)
        await this.runCommand('RecordDeliveries', body, derivedId(id, String((records += 1))));
      if (body.isLast) return;
    } while (mayStartMoreSends() || underWay.size > 0 || answers.length > 0);
  }

  /**
   * Sends to one receiver, and never throws. An error for one person, such as a missing key, must not stop the alarm
   * from reaching the others.
   */
  private async trySend(owed: AlertOwed, { to, send }: PendingSend): Promise<SendResult> {
    if (this.parts.clock.now() >= alertExpiryOf(owed)) return { cause: 'Expired' };
    try {
      const outcome = await send();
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
