// Loads the state that the decisions on minutes need.
import {
  admissionsOf,
  communityView,
  isEligibleForNewRolls,
  loadCharterAndMembership,
  memberStream,
  REGISTER_STREAM,
} from '#community';
import type { Act } from '#kernel';
import type { Load } from '#runtime';
import { proposalStream } from '../../proposal-state/proposal.ts';
import { isPresent, presence, presenceStream } from '../../voting/presence.ts';
import { SESSIONS_STREAM } from '../session.events.ts';
import { sessionsView } from '../sessions.view.ts';
import { wasMemberAt } from './attendee.ts';
import type { EarlierAgreement } from './minutes.commands.ts';
import { minutesStream } from './minutes.events.ts';
import { canApproveAt, isListedAt } from './minutes.queries.ts';
import { lastPosition, type MinutesContext } from './minutes.ts';

interface Asked {
  readonly session: string;
  readonly agreement?: string;
  readonly who?: string;
  readonly person?: string;
  readonly replaces?: EarlierAgreement;
  readonly approvedIn?: string;
  readonly decision?: string;
}

/** The position of the last event in any of these streams. Loading them guards the append against later ones. */
const lastPositionOf = (load: Load, ...streams: readonly string[]): number =>
  Math.max(...streams.map((stream) => load(lastPosition, stream)));

/** Somebody from a register has no admission on their own stream, so this asks the community view. */
const loadAdmissions = (person: string, load: Load) =>
  load.closedSet(communityView, lastPositionOf(load, memberStream(person), REGISTER_STREAM), (tables) =>
    admissionsOf(tables, person),
  );

async function loadLaterSession(
  id: string,
  earlier: string,
  person: string,
  load: Load,
): Promise<MinutesContext['later']> {
  const isThere = isPresent(load(presence, presenceStream(id, person)));
  const position = lastPositionOf(
    load,
    SESSIONS_STREAM,
    minutesStream(id),
    minutesStream(earlier),
    presenceStream(id, person),
  );
  return load.closedSet(sessionsView, position, (tables) => {
    const row = tables.session.get(id);
    const hasAttended = row?.council === true && isListedAt(tables, id, person);
    return row && { ...row, canApprove: canApproveAt(tables, row, earlier), isPresent: isThere || hasAttended };
  });
}

/**
 * The fold of sessions forgets those that have ended, and earlier versions wrote notes to its stream. So the session
 * and its minutes come from the view, as of the last event that could have changed them.
 */
export async function loadMinutesContext(
  { session, agreement, who, person, replaces, approvedIn, decision }: Asked,
  load: Load,
  act: Act,
): Promise<Omit<MinutesContext, keyof Act>> {
  const others = lastPositionOf(
    load,
    SESSIONS_STREAM,
    minutesStream(session),
    ...(replaces ? [minutesStream(replaces.session)] : []),
    ...(decision ? [proposalStream(decision)] : []),
    ...(person ? [presenceStream(session, person)] : []),
  );
  const { isListed, text, ...rows } = await load.closedSet(sessionsView, others, (tables) => {
    const findAgreement = (of: string, key: string | undefined) => {
      const row = key === undefined ? undefined : tables.agreement.get(key);
      return row?.session === of ? row : undefined;
    };
    return {
      session: tables.session.get(session),
      text: tables.text.get(session)?.text,
      minutes: tables.minutes.get(session),
      recorded: tables.recorded.get(session)?.proposals,
      ownObjections: [...tables.objection.scan({ session, by: act.actor })],
      isListed: person !== undefined && isListedAt(tables, session, person),
      agreement: findAgreement(session, agreement),
      replaced: replaces && findAgreement(replaces.session, replaces.agreement),
    };
  });
  return {
    ...loadCharterAndMembership(load, act),
    ...rows,
    items: text?.items,
    isMemberNamed: who !== undefined && isEligibleForNewRolls(await loadAdmissions(who, load)),
    attendee:
      person && text ? { isListed, wasMember: wasMemberAt(text, await loadAdmissions(person, load)) } : undefined,
    later: approvedIn === undefined ? undefined : await loadLaterSession(approvedIn, session, act.actor, load),
  };
}
