// Builds the reader's to-do items for the founding, for memberships and for parties.
import type { Task, Waiting } from '#personal/my-page';
import { createTaskListMapper } from '#web/tasks.ts';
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
    ...from('strikings', 'normal', (person) => ({
      href: `/members/${person}`,
      title: waits.strikings.title({ name: visit.name(person) }),
    })),
  ];
}
