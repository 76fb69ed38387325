// Codes and names as people paste and type them.
import 'reflect-metadata';
import { describe, expect, test } from '@jest/globals';
import { plainToInstance } from 'class-transformer';
import { validateSync } from 'class-validator';
import { FoundCommunity } from '#community/founding/founding.commands.ts';
import { ConfirmContact } from '#community/people/contact.commands.ts';
import { AcceptInvitation } from '#community/people/invitation.commands.ts';
import { ClaimPerson } from '#community/people/relinking.commands.ts';
import { SignInByLink } from '#community/people/sign-in.commands.ts';
import { RegisterMaterial } from '#custody/lots/material.commands.ts';
import { FilledMaterial } from '#web/pages/custody/lots/intake.form.ts';
import { ComeBack } from '#web/pages/community/people/relinking.form.ts';

/** What a command makes of one property: its value, or why it is refused. */
function read(of: new () => object, property: string, typed: unknown): unknown {
  const command = plainToInstance(of, { [property]: typed });
  const fault = validateSync(command).find((one) => one.property === property);
  return fault ? { refused: Object.values(fault.constraints ?? {}).join() } : Reflect.get(command, property);
}

const refused = (why: string) => ({ refused: expect.stringContaining(why) });

test('spaces, line ends and invisible characters are stripped from a code', () => {
  const first = 'a'.repeat(20);
  const second = 'B'.repeat(23);
  for (const command of [AcceptInvitation, ClaimPerson, SignInByLink, ComeBack]) {
    expect(read(command, 'code', `\u00A0${first}\r\n${second}\u200B `)).toBe(first + second);
  }
  expect(read(ConfirmContact, 'code', ' 0123 4567 89ab\n')).toBe('0123456789ab');
  for (const wrong of ['0123', 7])
    expect(read(ConfirmContact, 'code', wrong)).toEqual(refused('twelve letters and digits'));
});

describe.each([RegisterMaterial, FilledMaterial])('the waste code of %p', (command) => {
  test('is accepted as the official list prints it', () => {
    expect(read(command, 'wasteCode', '17 05 03*')).toBe('170503*');
    expect(read(command, 'wasteCode', '20\u00A001\u00A028 ')).toBe('200128');
  });

  test('cannot lose the mark of hazardous waste', () => {
    expect(read(command, 'wasteCode', '200127')).toEqual(refused('write 200127*'));
    expect(read(command, 'wasteCode', '17 06 05')).toEqual(refused('write 170605*'));
  });

  test('follows the list’s new entries for batteries', () => {
    for (const code of ['160604', '160607', '200143'])
      expect(read(command, 'wasteCode', code)).toEqual(refused(`write ${code}*`));
    expect(read(command, 'wasteCode', '20 01 44')).toBe('200144');
  });
});

test('a community’s time zone must be a named zone', () => {
  for (const zone of ['Europe/Berlin', 'UTC']) expect(read(FoundCommunity, 'timeZone', zone)).toBe(zone);
  for (const zone of ['+01:00', '-0500', '+01'])
    expect(read(FoundCommunity, 'timeZone', zone)).toEqual(refused('such as Europe/Berlin'));
});
