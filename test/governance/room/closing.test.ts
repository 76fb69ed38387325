// A vote in the room closes before its time once everybody there has voted for themselves.
import { test } from '@jest/globals';
import { roomClosingDecider } from '#governance/room/closing.ts';
import type { BallotEvent } from '#governance/voting/ballot.events.ts';
import { lastBallotFold } from '#governance/voting/early-close.ts';
import { after } from '#kernel';
import { folded, given } from '../../support/given.ts';
import { cast, CLOSES, ILMARI, inVoting, NOOR, OPENS, P, withdrawn, ZARA } from '../village.ts';

const ballotAfter = (...events: BallotEvent[]) => folded(lastBallotFold, ...events) ?? undefined;
const own = ballotAfter(cast(ZARA, 'yes'));
const closed = { type: 'PollsClosed', data: { proposal: P, early: true } } as const;
const second = (seconds: number) => after(OPENS, { seconds });

const closes = ({ inRoom = [own, own], lastCastAt = OPENS, now = second(120) }) =>
  given(roomClosingDecider, inVoting, { inRoom, lastCastAt }).when('CloseOnceAllVoted', { proposal: P }, { now });

test('it closes after two minutes at the earliest', () => {
  closes({ now: second(119) }).thenRefused('NotYetDue', { due: second(120) });
  closes({ now: second(120) }).then(closed);
});

test('it stays open for 30 seconds after the last ballot', () => {
  closes({ lastCastAt: second(100), now: second(129) }).thenRefused('NotYetDue', { due: second(130) });
  closes({ lastCastAt: second(100), now: second(130) }).then(closed);
});

test('it runs to its end if stewards entered one of the ballots', () => {
  const entered = ballotAfter({ type: 'BallotCast', data: { ...cast(NOOR, 'yes').data, enteredBy: [ZARA, ILMARI] } });
  closes({ inRoom: [own, entered] }).thenRefused('NotYetDue', { due: CLOSES });
});

test('it runs to its end if somebody present has no ballot, or nobody is present', () => {
  const takenBack = ballotAfter(cast(NOOR, 'no'), withdrawn(NOOR, 'no'));
  closes({ inRoom: [own, takenBack] }).thenRefused('NotYetDue', { due: CLOSES });
  closes({ inRoom: [] }).thenRefused('NotYetDue', { due: CLOSES });
});

test('a close at the deadline is not an early one', () => {
  closes({ now: CLOSES }).thenRefused('NotYetDue', { due: second(120) });
});
