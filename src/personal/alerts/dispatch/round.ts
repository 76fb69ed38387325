// Prepares one round of an alert: what to send, and to whom.
import { charter, CHARTER_STREAM, communityView, pickNoticeLanguage, type LoadNow } from '#community';
import { responseView } from '#defence/response';
import { instantOf, type Clock } from '#kernel';
import { findAlarmRecipients, noticesView, type AddressedNotice } from '../../notices/index.ts';
import { runInSteps, type CommandExecutor, type Secrets, type Views } from '#runtime';
import { alertProgressFold, alertStream, type AlertOwed, type AlertProgress } from '../alert.ts';
import { alertsView } from '../alerts.view.ts';
import { addressAlert, type ReadView } from './addressing.ts';
import type { Attempt } from './http-post.ts';
import { buildPushMessage, buildWebhookPayload, listTopics } from './messages.ts';
import { findWaitingPeople, findWaitingWebhooks, type Receiver, type WaitingPerson } from './receivers.ts';
import type { WebPush } from './web-push.ts';
import type { WebhookTarget } from '../webhook-option/index.ts';
import { sendWebhook } from './webhook.ts';

export interface RoundParts {
  readonly executor: Pick<CommandExecutor, 'folds'>;
  readonly views: Views;
  readonly log: { head(): { readonly position: number } };
  readonly secrets: Pick<Secrets, 'open' | 'key'>;
  readonly clock: Clock;
  readonly site: { readonly url: string };
  readonly webhooks: readonly WebhookTarget[];
  /** Asks the mail server, which can take a while. */
  readonly checkMail: () => Promise<boolean>;
}

export interface PendingSend {
  readonly to: Receiver;
  readonly send: () => Promise<Attempt>;
}

export interface LateSends {
  readonly sends: readonly PendingSend[];
  /** False if a later round may have to reach other people. */
  readonly isFinal: boolean;
}

export interface Round {
  /** What the list of undelivered alerts calls the alert. */
  readonly title: string;
  /** What that list links to, if not the alert's own subject. */
  readonly subject?: string | undefined;
  readonly sends: readonly PendingSend[];
  /** Finds an alarm's push messages. They need views, so the round begins without them. @throws Rejection ViewLagging */
  readonly findLate?: () => Promise<LateSends>;
  readonly isObsolete?: true;
  readonly retries?: AlertProgress['retries'];
}

export async function prepareRound(owed: AlertOwed, parts: RoundParts, push: WebPush): Promise<Round> {
  const { executor, views, log, secrets, clock, site, webhooks } = parts;
  const { position } = log.head();
  const read: ReadView = async (view) => (await views.read(view, { asOf: position, waitFor: position })).tables;
  // Loads afresh, because the runner can learn of an alarm before the cache does, which would make it look obsolete.
  const load: LoadNow = (fold, stream) => executor.folds.load(fold, stream, true).state;
  const address = () => addressAlert(owed, read, load, instantOf(clock.now()));
  const about = await address();
  const here = load(charter, CHARTER_STREAM);
  if (!about || here.status === 'absent') return { title: '', sends: [], isObsolete: true };
  const place = { timeZone: here.timeZone, url: site.url };
  const progress = load(alertProgressFold, alertStream(owed.alert));

  const toWebhooks = findWaitingWebhooks(owed, about, progress, webhooks).map((to) => ({
    to,
    send: () =>
      sendWebhook(
        to.webhook,
        owed.alert,
        buildWebhookPayload(to.webhook, owed, about, pickNoticeLanguage(here.language), place),
      ),
  }));

  const toPeople = async (notice: AddressedNotice): Promise<PendingSend[]> => {
    const [alerts, notices] = await Promise.all([read(alertsView), read(noticesView)]);
    const sendTo = async ({ device, person }: WaitingPerson): Promise<Attempt> => {
      if (!device) return { cause: 'NoDevice' };
      const [endpoint, p256dh, auth] = [device.endpoint, device.p256dh, device.auth].map((sealed) =>
        secrets.open(sealed),
      );
      // Decryption fails once the person's key has been destroyed.
      if (!endpoint || !p256dh || !auth) return { cause: 'Gone' };
      const chosen = notices.contact.get(person)?.language ?? null;
      const language = pickNoticeLanguage(chosen, device.language ?? null, here.language);
      const message = buildPushMessage(owed, notice, language, place, clock.now());
      const [first, ...others] = listTopics(owed, notice, person);
      const sendUnder = (topic: string | undefined) => push.send({ endpoint, p256dh, auth }, { ...message, topic });
      const attempts = await Promise.all([first, ...others].map(sendUnder));
      return attempts.find(({ cause }) => cause !== undefined) ?? {};
    };
    const people = await runInSteps(findWaitingPeople(owed, notice, progress, alerts));
    return people.map((to) => ({ to, send: () => sendTo(to) }));
  };

  const title = owed.kind === 'vote-closes' ? '' : about.facts.title;
  const { retries } = progress;
  if (owed.kind !== 'alarm')
    return { title, retries, subject: about.subject, sends: [...toWebhooks, ...(await toPeople(about))] };
  const findLate = async (): Promise<LateSends> => {
    const [community, notices, alerts, responses] = await Promise.all([
      read(communityView),
      read(noticesView),
      read(alertsView),
      read(responseView),
    ]);
    const findRecipients = (mailWorks: boolean) =>
      findAlarmRecipients(owed, { community, notices, alerts, responses, mailWorks });
    const [withMail, withoutMail] = [findRecipients(true), findRecipients(false)];
    const dependsOnMail = withMail.persons?.length !== withoutMail.persons?.length;
    const reliesOnMail = dependsOnMail && (await parts.checkMail());
    // The incident may have been closed or located during the wait.
    const current = await address();
    const sends =
      current && !current.isOnlyForSirens
        ? await toPeople({ ...current, ...(reliesOnMail ? withMail : withoutMail) })
        : [];
    // A server that greets us may still refuse the email. By the second round, that is known.
    return { sends, isFinal: !(reliesOnMail && owed.round === 1) };
  };
  return { title, retries, sends: toWebhooks, findLate };
}
