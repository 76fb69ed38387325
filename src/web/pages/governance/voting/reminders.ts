// Works out whom a reminder to vote would reach, by the rules that the mailer and the dispatcher of alerts follow.
import { admissionsOf, hasLeft } from '#community';
import { pushDevicesOf, type AlertTables } from '#personal/alerts';
import { addressVote, reminderNotice, recipientAddressOf, type NoticesTables } from '#personal/notices';
import type { Visit } from '#web/visit.ts';
import { canVoteOnPaper } from '../paper-votes/entering/entering.ts';
import { mayVoteOnline } from '#governance/proposal-state/on-roll.ts';
import {
  isOnProposalRoll,
  type GovernanceTables,
  type ProposalRow,
  listFormerCouncillors,
} from '#governance/protocol-status/protocol-status.queries.ts';

/** Counting stops here, so that the page stays quick with a large roll. */
export const MAX_COUNTED = 1_000;
/** How many people to look up before yielding to other requests. */
const STEP = 50;

interface Channels {
  readonly alerts: AlertTables;
  /** Undefined if the service cannot send email. */
  readonly emails: NoticesTables | undefined;
}

type Reach = 'you' | 'reachable' | 'unreachable' | 'paperOnly' | 'entered' | 'unable' | 'gone' | 'left';
type Reaches = (person: string) => boolean;

/** Returns a test of whether a person would get a reminder that the reader sent now. */
export function reminderReach(
  { viewer, people, now }: Visit,
  governance: GovernanceTables,
  row: ProposalRow,
  { alerts, emails }: Channels,
): Reaches {
  const notice = reminderNotice(row.key, viewer.person ?? '', now);
  const about = addressVote(notice, { governance, community: people }, now);
  return (person) => {
    if (!about?.concerns?.(person)) return false;
    if (pushDevicesOf(alerts, person).length > 0) return true;
    const contact = emails?.contact.get(person);
    return contact !== undefined && recipientAddressOf(contact, notice, about) !== undefined;
  };
}

/** Counts up to `MAX_COUNTED`. Run this generator with `runInSteps`. */
export function* countReached(reaches: Reaches, { alerts, emails }: Channels): Generator<void, number> {
  const reached = new Set<string>();
  let read = 0;
  for (const rows of [alerts.subscriber.scan(), emails?.contact.scan({ state: 'in-use' }) ?? []])
    for (const { key: person } of rows) {
      if (reaches(person) && reached.add(person).size === MAX_COUNTED) return MAX_COUNTED;
      if (++read % STEP === 0) yield;
    }
  return reached.size;
}

/** How somebody who has not voted can be reminded. It never tells an email address from an alert. */
export function reachOf(visit: Visit, row: ProposalRow, reaches: Reaches, person: string): Reach {
  const { viewer, people } = visit;
  if (person === viewer.person) return 'you';
  if (reaches(person)) return 'reachable';
  const admissions = admissionsOf(people, person);
  if (!isOnProposalRoll(row, person, admissions) || listFormerCouncillors(row, visit).includes(person)) return 'gone';
  if (hasLeft(people, person)) return 'left';
  if (!people.member.get(person)?.onPaper && mayVoteOnline(row.frozenAt ?? 0, admissions)) return 'unreachable';
  if (row.enteredBallots) return 'entered';
  return canVoteOnPaper(visit, row) ? 'paperOnly' : 'unable';
}

export const mustBeTold = (reach: Reach): boolean => ['unreachable', 'paperOnly', 'entered'].includes(reach);
