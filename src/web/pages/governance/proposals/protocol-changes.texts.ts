// Texts about what a proposal would change in a protocol, and about protocols that contradict each other.
import { message } from '#messages';

export const protocolChanges = {
  amending: {
    changes: message<{ title: string }>('It changes the protocol “{title}”.'),
    sameClauses: message<{ title: string }>('It replaces the protocol “{title}”, and changes none of its clauses.'),
    added: 'New:',
    dropped: 'This clause is dropped.',
    kept: 'Unchanged:',
    noEnd: 'It has no last day.',
    releases: message<{ materials: string }>('It would no longer keep {materials} here.'),
    gap: message<{ day: string }>(
      'The present text ends on {day}, before this can take effect. In between, it refuses nothing, and its figures then start again.',
    ),
    seeRenewal: 'See the proposal to renew it',
  },
  conflicts: {
    title: 'This contradicts another protocol.',
    bars: message<{ barring: string; allowing: string; names: string }>(
      '“{allowing}” lets {names} have what “{barring}” forbids.',
    ),
    otherHands: message<{ own: string; other: string }>(
      '“{own}” and “{other}” ask for different roles, so only somebody with both can take the material over.',
    ),
    noShare: message<{ own: string; other: string; names: string }>(
      'Only one of “{own}” and “{other}” has a share for {names}.',
    ),
    inForce: message<{ title: string }>('“{title}” is in force.'),
    proposed: message<{ title: string }>('This text of “{title}” is not in force yet.'),
    membersPrevail:
      'What the members expressly allow stays allowed, whatever the council’s protocol says. What they forbid stays forbidden.',
    voidMandate: message<{ name: string; title: string }>(
      '{name} is not exempt: “{title}” is a protocol of the council, and the members’ exemptions cannot depend on one.',
    ),
    refusalWins: 'Any refusal wins: what one protocol forbids is refused, even if another allows it.',
  },
};
