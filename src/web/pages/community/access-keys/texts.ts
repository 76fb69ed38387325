// Texts for Show elsewhere, screen links and read keys.
import { message, sentence, type Link } from '#messages';
import { accessKeysEvents } from './event.texts.ts';

export const accessKeys = {
  title: 'Show elsewhere',
  detail: 'Put the community’s figures on a screen, on a website or into your own tool.',
  screen: {
    title: 'Put the wall on a screen',
    how: 'The wall shows open votes, the protocols in force and our material, and keeps itself up to date. With a screen link, nobody has to sign in on that screen.',
    askSteward: 'Ask a steward for a screen link.',
    openHere: 'Open the wall here',
    create: 'Create a screen link',
    can: 'It opens the wall and nothing else. Anybody who has it sees the wall’s figures, even those that the charter keeps to members.',
    name: 'Where is the screen?',
    nameHint: 'For example: Library foyer. Members can read this.',
    ready: message<{ name: string }>('Here is the screen link for “{name}”'),
    use: 'Open this link in the screen’s browser, make it the start page, and switch to full screen.',
    copy: 'Copy the link',
    qr: 'The screen link as a QR code',
    createdBy: message<{ name: string; day: string }>('Screen link, created by {name} on {day}.'),
    revoking: 'Every screen that uses this link goes blank. You cannot undo this, but you can create a new link.',
  },
  website: {
    title: 'Put a chart on a website',
    how: 'Paste a chart’s code into your website’s HTML. It always shows the last twelve months. Open its title to see what visitors will see.',
    copy: 'Copy the code',
    whatIsPublic: 'The charts show only what the charter makes public',
    totals: message<{ arePublic: boolean }>(
      '{arePublic, select, true {Totals of material are public.} other {Totals of material are not public, so the material chart stays empty.}}',
    ),
    decisions: message<{ arePublic: boolean }>(
      '{arePublic, select, true {Proposals and votes are public.} other {Proposals and votes are not public, so the protocol chart leaves them out.}}',
    ),
    change: 'Propose a change',
  },
  read: {
    title: 'Feed your own tool',
    how: 'With a read key, Grafana or a script can fetch the dashboard’s figures, as JSON, CSV or a workbook.',
    askSteward: 'Ask a steward for a read key.',
    ownToken: sentence<{ link: Link }>('A program that needs more can use <link>a token of your own</link>.'),
    create: 'Create a read key',
    can: 'Anybody who has it can read the dashboard’s figures, the stock and the protocols, even what the charter keeps to members. Otherwise it shows only what is public, and it can change nothing.',
    name: 'What will use it?',
    nameHint: 'For example: Grafana at the depot. Members can read this.',
    custody: {
      label: 'Also let it read who holds our stock, and the siphon attempts',
      hint: 'It shows no person and no storage place. But a facility’s name can say where valuables lie, so keep such a key off public websites.',
    },
    defence: {
      label: 'Also let it read incidents and sabotage reports',
      hint: 'It shows their kind, state and times, but no people, places or statements.',
    },
    readsDefence: 'It also reads incidents and sabotage reports.',
    readsCustody: 'It also reads who holds our stock, and the siphon attempts.',
    ready: message<{ name: string }>('Here is the read key for “{name}”'),
    use: 'Give it to your tool as its bearer token.',
    copy: 'Copy the key',
    tryIt: 'Try it in a terminal',
    copyCommand: 'Copy the command',
    example: 'This command lists what was taken in each month, by material.',
    createdBy: message<{ name: string; day: string }>('Read key, created by {name} on {day}.'),
    revoking:
      'Every tool that uses this key is refused from now on. You cannot undo this, but you can create a new key.',
  },
  device: {
    createdBy: message<{ name: string; day: string }>('Key created by {name} on {day}.'),
    revoking: 'The device can no longer raise the alarm. You cannot undo this, but you can create a new key.',
  },
  lasts: 'It belongs to the community, and works until a steward revokes it.',
  lastsWhileMember:
    'It works until a steward revokes it. If you leave the community, it ends 30 days later, unless a steward takes it over.',
  takeover: {
    task: message<{ name: string }>('A former member’s key “{name}” will stop working'),
    review: 'Keep or revoke it',
    ends: message<{ when: string }>('It ends on {when}, unless a steward takes it over.'),
    by: message<{ name: string }>('Taken over by {name}.'),
    confirm: message<{ name: string }>('Take over “{name}”?'),
    consequence: message<{ name: string }>(
      'It then goes on working, also for anybody who kept a copy. {name} is no longer a member, and may have one. To be safe, revoke it and create a new one.',
    ),
    submit: 'Take it over',
  },
  shownOnce: 'Copy it now, because it is shown only once. If it gets lost, revoke it and create another.',
  existing: 'Screen links and read keys',
  used: {
    never: 'Not used yet.',
    justNow: 'Used just now.',
    today: 'Last used today.',
    yesterday: 'Last used yesterday.',
    on: message<{ day: string }>('Last used on {day}.'),
  },
  revoke: 'Revoke',
  revokeOne: message<{ name: string }>('Revoke “{name}”'),
  confirm: message<{ name: string }>('Revoke “{name}”?'),
  keep: 'Keep it',
  ...accessKeysEvents,
};
