// Builds the reader's to-do items for the founding, for memberships and for parties.
import { awaitsFirstIdentity, listLostDeviceRelinkings } from '#community';
import type { Waiting, Task } from '#personal/my-page';
import { createTaskListMapper } from '#web/task.ts';
import { Visit } from '#web/visit.ts';

/** Builds a task for each new name or joining of a party that another steward has proposed. */
function partyCorrectionTasks(visit: Visit): Task[] {
  const { viewer, people } = visit;
  if (!viewer.roles.includes('steward')) return [];
  const { proposed, joining } = visit.words.parties;
  const isOthers = ({ by }: { readonly by: string }) => by !== viewer.person;
  const names = [...people.proposedName.scan()].filter(isOthers).map(({ key, name }) => ({
    kind: 'party-names',
    href: `/parties/${key}`,
    title: proposed.title({ oldName: visit.name(key), newName: name }),
  }));
  const joins = [...people.proposedJoin.scan()].filter(isOthers).map(({ key, into }) => ({
    kind: 'party-joins',
    href: `/parties/${key}`,
    title: joining.title({ name: visit.name(key), other: visit.name(into) }),
  }));
  return [...names, ...joins].map((task) => ({ ...task, urgency: 'normal', action: proposed.act }));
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

/** Without mail, this is how a member learns in time that they can stop it. */
function ownStrikingTasks(visit: Visit): Task[] {
  const { gone, endsAt } = visit.people.member.get(visit.viewer.person ?? '') ?? {};
  if (!endsAt) return [];
  const { mine } = visit.words.joining;
  const title = mine[gone === 'entered-twice' ? 'twice' : 'goneFrom']({ when: visit.formatDeadline(endsAt) });
  return [{ kind: 'own-striking', urgency: 'high', href: '/my-page', title, action: mine.lookAtIt }];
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
    ...ownStrikingTasks(visit),
    ...partyCorrectionTasks(visit),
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
