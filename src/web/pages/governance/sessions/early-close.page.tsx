// Closing a vote early: the button (or the reason to wait), its form, and the task for stewards.
import type { Task } from '#personal/my-page';
import { commandForm } from '#web/command-form/command-form.ts';
import { buttonClass, type ButtonStyle } from '#web/kit/button-link.tsx';
import { PostForm } from '#web/kit/form.tsx';
import type { Visit } from '#web/visit.ts';
import { listLeavers } from '#governance/protocol-status/awaiting.queries.ts';
import { CloseEarly } from '#governance/voting/ballot.commands.ts';
import type { ProposalRow } from '#governance/protocol-status/protocol-status.queries.ts';
import { protocolStatusView } from '#governance/protocol-status/protocol-status.view.ts';
import { closableVotes, earlyCloseOutlookOf, isTooLateToCloseEarly } from '#governance/voting/early-close.queries.ts';
import { explainFullTime } from '../paper-votes/entering/entering.ts';
import { loadProposalSubject } from '../proposals/subjects.ts';
import { msOfDuration } from '#kernel';
import { formatDuration } from '#web/kit/clause.ts';

export const earlyCloseForm = commandForm(CloseEarly, {
  path: 'proposals/:proposal/early-close',
  subject: loadProposalSubject,
  text: (words) => words.sessions.earlyClose.form,
});

function describeQuietPeriod(visit: Visit, { earlyClose }: ProposalRow): string {
  const minutes = Math.ceil(msOfDuration(earlyClose?.quiet ?? {}) / 60_000);
  return formatDuration(visit, { hours: Math.floor(minutes / 60), minutes: minutes % 60 });
}

export async function renderEarlyCloseOffer(visit: Visit, row: ProposalRow, variant?: ButtonStyle['variant']) {
  const { viewer, say, now } = visit;
  const words = visit.words.sessions.earlyClose;
  if (!viewer.member || visit.isPast) return null;
  const tables = await visit.read(protocolStatusView);
  const fullTime = explainFullTime(visit, tables, row);
  if (fullTime) return <p class="soft">{fullTime}</p>;
  const outlook = earlyCloseOutlookOf(tables, row, visit);
  if (!outlook || ('missing' in outlook && isTooLateToCloseEarly(tables, row, now))) return null;
  // The running count includes delegated votes, but closing early waits for everybody's own ballot.
  const describeMissing = row.delegation === null ? words.missing : words.missingOwn;
  if ('missing' in outlook)
    return (
      <p class="soft">
        {describeMissing({ count: outlook.missing, formatted: say.number(outlook.missing) })}{' '}
        {words.quiet({ time: describeQuietPeriod(visit, row), isOpen: row.privacy === 'open' })}
      </p>
    );
  const hasLeavers = listLeavers(tables, row, visit).length > 0;
  if (hasLeavers && (now < outlook.from || !viewer.roles.includes('steward'))) return <p>{words.noneLeft}.</p>;
  if (now < outlook.from) return <p>{words.from({ when: visit.formatDayAndTime(outlook.from) })}</p>;
  if (!viewer.roles.includes('steward')) return <p>{words.bySteward}</p>;
  return (
    <PostForm
      action={`/proposals/${row.key}/early-close`}
      class={variant === 'secondary' ? undefined : 'yours'}
      id="early-close"
    >
      <h2>{hasLeavers ? words.noneLeft : words.complete}</h2>
      <p>{words.form.consequence}</p>
      <div class="acts">
        <button class={buttonClass({ variant })}>{words.form.submit}</button>
      </div>
    </PostForm>
  );
}

export async function earlyCloseTasks(visit: Visit): Promise<Task[]> {
  if (!visit.viewer.roles.includes('steward')) return [];
  const words = visit.words.sessions.earlyClose;
  const tables = await visit.read(protocolStatusView);
  return closableVotes(tables, visit).map((row) => ({
    kind: 'earlyCloses',
    urgency: 'normal',
    title:
      listLeavers(tables, row, visit).length > 0 ? `${row.title}: ${words.noneLeft}` : words.task({ title: row.title }),
    action: words.form.title,
    href: `/proposals/${row.key}#early-close`,
  }));
}
