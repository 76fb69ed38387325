// Texts for a phone that several people share.
import { message, pair } from '#messages';
import { phonesEvents } from './event.texts.ts';
import type { PinPurpose } from '#validation';

export const phone = {
  who: 'Who is using this phone?',
  lock: 'Lock',
  locked: 'This phone is locked',
  unlock: 'Unlock',
  needsConnection: 'Unlocking needs a connection. Entries that are not sent yet wait for the person who made them.',
  lockOffline:
    'There is no connection. If you lock the phone, nobody can unlock it until the connection is back. Lock it?',
  unsent: 'Some of your entries are not sent yet. Open the yard to send them.',
  notSent: 'The phone was locked, so your form was not sent. Unlock it and try again.',
  shared: 'Shared phone',
  names: {
    voted: 'Your ballot is cast. Pass the phone on.',
    votedBefore: 'Your ballot is cast as you first sent it. Pass the phone on, or choose your name to change it.',
    owner: 'Owner',
    active: 'Using it now',
    unconfirmed: message<{ number: string }>('Waiting, with the number {number}'),
    from: message<{ when: string }>('New PIN, which works from {when}'),
    missing: 'Is your name missing?',
    howToAdd:
      'Ask a steward to sign you in on this phone. If you have an invitation or a sign-in link, open it on this phone.',
  },
  pin: {
    title: pair<{ name: string }>('{name},', 'enter your PIN.'),
    label: 'Your PIN',
    again: 'This step needs your PIN, even while the phone is unlocked.',
    purposes: {
      ballot: 'You have already voted. Your PIN confirms that you want to change that.',
      access: 'Your PIN confirms that you want to add a device, token, key or address.',
      endAccess: 'Your PIN confirms that you want to remove your email address or end your tokens.',
      calendar: 'Anybody who has your calendar links can read your calendar, so they are shown only with your PIN.',
      signOut: 'Your PIN confirms that you want to sign out for good. To pass the phone on, just lock it.',
      resign: 'Your PIN confirms that you want to resign.',
      erase: 'Your PIN confirms that the name is to be erased.',
      settings: 'Your PIN confirms this change to your PIN, or to who owns the phone.',
    } satisfies Record<PinPurpose, string>,
    kept: 'The phone was locked, so your form has not been sent yet. What you typed is kept, and is sent with your PIN.',
    ballotLost: 'The phone was locked, so this choice was not recorded. Unlock it and choose again.',
    sent: 'This form was already sent. What you sent first is saved.',
    alone: 'Nobody else uses this phone. After this, you stay signed in without a PIN.',
    wrong: message<{ count: number }>(
      '{count, plural, =1 {A wrong PIN was entered.} other {A wrong PIN was entered # times in a row.}}',
    ),
    wait: message<{ minutes: number }>(
      'You can try again in {minutes, plural, =1 {a minute} other {# minutes}}. Everybody else can still use the phone.',
    ),
    proceed: 'Continue',
    another: 'I am somebody else',
    forgotten: 'Forgotten your PIN?',
    byEmail: 'Forgotten your PIN? Get a link by email',
    openHere: 'If you have confirmed an address, we send a sign-in link to it. It works on your own device too.',
    recover: message<{ time: string }>(
      'Nobody can read or reset it. If you can sign in on another device or by email, open a sign-in link on this phone and choose a new PIN. Otherwise ask a steward to let you back in, which takes a second person and a wait of {time}.',
    ),
  },
  newPin: {
    title: pair<{ name: string }>('{name},', 'choose your PIN.'),
    how: 'With it, you can vote and take part on this phone under your own name.',
    label: 'Choose a PIN',
    hint: '4 to 8 digits. Remember it, and keep it to yourself.',
    again: 'The same PIN again',
  },
  sharing: {
    here: 'They are here with me',
    share: 'Share this phone',
    first: message<{ name: string }>(
      '{name}, first choose your own PIN, so that nobody else can act as you. Then hand the phone over, and they choose theirs.',
    ),
    owner: 'This is my own phone',
    handOver: 'Lock and hand it over',
    handBack: 'Hand the phone back',
    nextFounder: message<{ name: string }>('Is the next founder here too? Then {name} adds them in the same way.'),
  },
  settings: {
    title: 'Your PIN and this phone',
    change: 'Change your PIN',
    current: 'Your current PIN',
    changed: 'Your PIN has been changed.',
    owner: 'Whose phone is it?',
    ownerHint:
      'It locks after ten minutes without use, or after six days for its owner. Only the owner gets alerts on it.',
    ownedBy: message<{ name: string }>('It belongs to {name}.'),
    giveUp: 'It is not my own phone',
  },
  ownData: {
    title: 'Your data',
    why: 'This phone is shared, so no file is saved on it. This page closes when the phone locks. To keep a copy, download it on a device of your own.',
    elsewhere: 'The loads that you brought and your statements are on your page.',
  },
  wrongPins: {
    title: message<{ name: string; count: number; when: string }>(
      'A wrong PIN was entered {count} times for {name} on a shared phone, {when}',
    ),
    own: 'See your devices',
    other: 'See their page',
  },
  ...phonesEvents,
};
