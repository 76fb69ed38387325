// Builds the reader's to-do items for the founding, for memberships and for parties.
import { awaitsFirstIdentity, listLostDeviceRelinkings } from '#community';
import type { Waiting } from '#personal/my-page';
import type { Task } from '#web/task.ts';
import { createTaskListMapper } from '#web/provide-tasks.ts';
import { Visit } from '#web/visit.ts';

/** Builds a task for each new party name that another steward has proposed and this steward can confirm. */
function partyRenameTasks(visit: Visit): Task[] {
  const { viewer, people } = visit;
  if (!viewer.roles.includes('steward')) return [];
  const { proposed } = visit.words.parties;
  return [...people.proposedName.scan()]
    .filter(({ by }) => by !== viewer.person)
    .map(({ key: party, name }) => ({
      kind: 'party-names',
      urgency: 'normal',
      href: `/parties/${party}`,
      title: proposed.title({ oldName: visit.name(party), newName: name }),
      action: proposed.act,
    }));
}

const MAX_ROWS = 200;

/** Reminds the steward who made a link that nobody has confirmed it yet. Its page says what to do about that. */
function unconfirmedRelinkingTasks(visit: Visit): Task[] {
  const { viewer, people, now } = visit;
  if (!viewer.roles.includes('steward')) return [];
  const { unconfirmed } = visit.words.standing.relinking;
  return listLostDeviceRelinkings(people, viewer, MAX_ROWS)
    .filter(
      ({ movedBy, claimedBy, effectiveAt, expiresAt }) =>
        movedBy === viewer.person && claimedBy.length > 0 && effectiveAt === null && now < expiresAt,
    )
    .map(({ person }) => ({
      kind: 'unconfirmed-relinkings',
      urgency: 'normal',
      href: '/relinkings',
      title: unconfirmed[awaitsFirstIdentity(people, person) ? 'firstTitle' : 'title']({ name: visit.name(person) }),
      action: unconfirmed.act,
    }));
}

export function peopleTasks(visit: Visit, waiting: Waiting): Task[] {
  const { waits } = visit.words.today;
  const from = createTaskListMapper(visit, waiting);
  const founding: Task[] = waiting.charter
    ? [
        {
          kind: 'charter',
          urgency: 'high',
          href: '/founding',
          title: waits.charter.title({ name: waiting.charter.name }),
          action: waits.charter.act,
        },
      ]
    : [];
  return [
    ...founding,
    ...partyRenameTasks(visit),
    ...from('suspensions', 'high', ({ person, state, until }) => ({
      href: `/members/${person}/suspension`,
      title: waits.suspensions.title({ name: visit.name(person), isMoved: state === 'moved' }),
      deadline: until,
    })),
    ...from('applications', 'normal', (person) => ({
      href: '/members',
      title: waits.applications.title({ name: visit.name(person) }),
    })),
    ...from('relinkings', 'normal', (person) => ({
      href: '/relinkings',
      title: waits.relinkings.title({ name: visit.name(person) }),
    })),
    ...unconfirmedRelinkingTasks(visit),
    ...from('strikings', 'normal', (person) => ({
      href: `/members/${person}`,
      title: waits.strikings.title({ name: visit.name(person) }),
    })),
  ];
}
