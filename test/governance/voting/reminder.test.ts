// A steward or the proposer reminds those who have not voted.
import { test } from '@jest/globals';
import { proposalFold } from '#governance/proposal-state/proposal.ts';
import { reminderDecider, type ReminderEvent } from '#governance/voting/reminder.ts';
import { after, msOf, type Instant } from '#kernel';
import { alertingProcess } from '#personal/alerts';
import { noticesProcess } from '#personal/notices';
import { at, folded, given } from '../../support/given.ts';
import {
  CLOSES,
  ILMARI,
  inDeliberation,
  inVoting,
  member,
  NOOR,
  opened,
  OPENS,
  outsider,
  P,
  pollsClosed,
  steward,
  ZARA,
} from '../village.ts';

const proposal = folded(proposalFold, ...inVoting);
const reminded = (by: string): ReminderEvent => ({ type: 'VotersReminded', data: { proposal: P, by } });
const reminds = (actor: string, now: Instant = OPENS) => ['RemindVoters', { proposal: P }, { actor, now }] as const;

test('a steward can remind, and so can the proposer', () => {
  given(reminderDecider, [], { proposal, membership: steward })
    .when(...reminds(ZARA))
    .then(reminded(ZARA));
  given(reminderDecider, [], { proposal, membership: member })
    .when(...reminds(ILMARI))
    .then(reminded(ILMARI));
});

test('another member cannot, nor can a proposer who has left', () => {
  given(reminderDecider, [], { proposal, membership: member })
    .when(...reminds(NOOR))
    .thenRefused('NotYoursToRemind');
  given(reminderDecider, [], { proposal, membership: outsider })
    .when(...reminds(ILMARI))
    .thenRefused('NotYoursToRemind');
});

test('nobody is reminded before the vote opens, or once its deadline has passed', () => {
  given(reminderDecider, [], { proposal: folded(proposalFold, ...inDeliberation), membership: steward })
    .when(...reminds(ZARA))
    .thenRefused('VotingNotOpen');
  given(reminderDecider, [], { proposal, membership: steward })
    .when(...reminds(ZARA, CLOSES))
    .thenRefused('VotingNotOpen');
});

test('the next reminder waits for a day, whoever sent the last, and the refusal says until when', () => {
  const past = [at(reminded(ILMARI), { time: msOf(OPENS) })];
  const from = after(OPENS, { days: 1 });
  given(reminderDecider, past, { proposal, membership: steward })
    .when(...reminds(ZARA, after(OPENS, { hours: 23, minutes: 59 })))
    .thenRefused('RemindedRecently', { from });
  given(reminderDecider, past, { proposal, membership: steward })
    .when(...reminds(ZARA, from))
    .then(reminded(ZARA));
});

test('a reminder is scheduled in addition to the automatic notice, and is dropped once it is sent or the polls close', () => {
  const notice = `reminder.${P}`;
  const automatic = `vote-closes.${P}`;
  const emailed = { type: 'NoticesSent', data: { notice, rest: [] } };
  const alerted = [
    { type: 'AlertRoundTaken', data: { owed: { notice, alert: 'a', round: 1 }, until: CLOSES } },
    { type: 'AlertSent', data: { alert: 'a', isLast: true } },
  ];
  given(noticesProcess, opened, reminded(ZARA)).thenOwed(notice, automatic, `vote-opens.${P}`);
  given(noticesProcess, opened, reminded(ZARA), emailed).thenOwed(automatic, `vote-opens.${P}`);
  given(alertingProcess, opened, reminded(ZARA)).thenOwed(notice, automatic);
  given(alertingProcess, opened, reminded(ZARA), ...alerted).thenOwed(automatic);
  for (const process of [noticesProcess, alertingProcess])
    given(process, opened, reminded(ZARA), pollsClosed).thenOwed();
});
