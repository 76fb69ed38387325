// Gives people confirmed addresses at a stand-in mail server, and reads who got which email.
import type { Person } from '../../support/person.ts';
import type { SmtpServer } from '../../support/smtp-server.ts';
import { until } from '../../support/until.ts';

export const mailFlags = ({ port }: SmtpServer) => ['--mail', `smtp://127.0.0.1:${port}?from=town@quay.example`];

export async function confirmAddress(server: SmtpServer, who: Person, name: string): Promise<void> {
  const address = `${name.toLowerCase()}@quay.example`;
  await who.puts('/my-page/contact', { address });
  const findCode = () =>
    /^Subject:.*\b([0-9a-f]{12})\b/m.exec(server.taken.find(({ to }) => to === address)?.message ?? '')?.[1];
  await until(() => findCode() !== undefined);
  const { status } = await who.posts('/my-page/contact/confirmation', { code: findCode() });
  if (status !== 200) throw new Error(`${name}'s address was not confirmed: ${status}`);
}

/** One name for each email whose subject matches, sorted. */
export const listEmailed = ({ taken }: SmtpServer, subject: string): string[] =>
  taken
    .filter(({ message }) => new RegExp(`^Subject: ${subject}`, 'm').test(message))
    .map(({ to }) => to.replace('@quay.example', ''))
    .toSorted();
