// Who corrects the names of people and parties, and which parties can be retired.
import { describe, test } from '@jest/globals';
import {
  membership,
  nameCorrectionDecider,
  partyRenamingDecider,
  partyRetirementDecider,
  type Membership,
  type PartyEvent,
  type PersonEvent,
} from '#community';
import { after, type Role } from '#kernel';
import { given, NOON } from '../../support/given.ts';

const ZARA = 'zara';
const OREN = 'oren';
const holding = (role: Role): Membership => ({ ...membership.initial, status: 'member', roles: ['member', role] });
const steward = holding('steward');
const keeper = holding('keeper');
const member = holding('member');
const buyer: PartyEvent = { type: 'PartyRegistered', data: { party: 'p', kind: 'external', name: 'Acne' } };
const kiln: PartyEvent = { type: 'PartyRegistered', data: { party: 'p', kind: 'facility', name: 'Klin' } };

describe('a person’s name', () => {
  const linked: PersonEvent = {
    type: 'PersonLinked',
    data: { person: OREN, purpose: 'member', name: 'a', again: false },
  };
  const command = { person: OREN, name: 'b' };
  const corrected: PersonEvent = { type: 'NameCorrected', data: command };

  test('is corrected by that person, and not by a steward', () => {
    given(nameCorrectionDecider, [linked], { officer: member, isOnRecord: true })
      .when('CorrectName', command, { actor: OREN })
      .then(corrected);
    given(nameCorrectionDecider, [linked], { officer: steward, isOnRecord: true })
      .when('CorrectName', command, { actor: ZARA })
      .thenRefused('NotYourName');
  });

  test('is corrected by a steward if the person has no account', () => {
    given(nameCorrectionDecider, [], { officer: steward, isOnRecord: true })
      .when('CorrectName', command)
      .then(corrected);
    given(nameCorrectionDecider, [], { officer: keeper, isOnRecord: true })
      .when('CorrectName', command)
      .thenRefused('NotYourName');
    given(nameCorrectionDecider, [], { officer: steward, isOnRecord: false })
      .when('CorrectName', command)
      .thenRefused('PersonNotLinked');
  });
});

describe('a party’s name', () => {
  const command = { party: 'p', name: 'Acme' };
  const renamed: PartyEvent = { type: 'PartyRenamed', data: command };
  const proposed: PartyEvent = { type: 'PartyNameProposed', data: { ...command, by: ZARA } };
  const free = { officer: steward, isNamedByProtocol: false, hasOtherSteward: true };
  const named = { ...free, isNamedByProtocol: true };

  test('is corrected at once by whoever could have entered the party', () => {
    given(partyRenamingDecider, [kiln], free).when('RenameParty', command).then(renamed);
    given(partyRenamingDecider, [buyer], { ...free, officer: keeper })
      .when('RenameParty', command)
      .then(renamed);
    given(partyRenamingDecider, [kiln], { ...free, officer: keeper })
      .when('RenameParty', command)
      .thenRefused('StewardRequired');
    given(partyRenamingDecider, [buyer, renamed], free).when('RenameParty', command).thenRefused('NameUnchanged');
  });

  test('takes two stewards if a protocol names the party', () => {
    given(partyRenamingDecider, [buyer], named).when('RenameParty', command, { actor: ZARA }).then(proposed);
    given(partyRenamingDecider, [buyer, proposed], named)
      .when('RenameParty', command, { actor: ZARA })
      .thenRefused('AnotherSteward');
    given(partyRenamingDecider, [buyer, proposed], { ...named, officer: keeper })
      .when('RenameParty', command, { actor: OREN })
      .thenRefused('StewardRequired');
    given(partyRenamingDecider, [buyer, proposed], named).when('RenameParty', command, { actor: OREN }).then(renamed);
  });

  test('waits again if the second steward wants another name, and is unchanged if they want the current one', () => {
    given(partyRenamingDecider, [buyer, proposed], named)
      .when('RenameParty', { party: 'p', name: 'Apex' }, { actor: OREN })
      .then({ type: 'PartyNameProposed', data: { party: 'p', name: 'Apex', by: OREN } });
    given(partyRenamingDecider, [buyer, proposed], named)
      .when('RenameParty', { party: 'p', name: 'Acne' }, { actor: OREN })
      .then({ type: 'PartyNameKept', data: { party: 'p' } });
  });

  test('is corrected at once if there is only one steward', () => {
    given(partyRenamingDecider, [buyer], { ...named, hasOtherSteward: false })
      .when('RenameParty', command)
      .then(renamed);
  });
});

describe('retiring a party', () => {
  const command = { party: 'p' };
  const retired: PartyEvent = { type: 'PartyRetired', data: command };
  const unused = { officer: steward, isNamed: false, isAffiliate: false, isUsed: false };

  test('is possible once, for whoever could have entered it', () => {
    given(partyRetirementDecider, [buyer], { ...unused, officer: keeper })
      .when('RetireParty', command)
      .then(retired);
    given(partyRetirementDecider, [buyer], { ...unused, officer: member })
      .when('RetireParty', command)
      .thenRefused('StewardRequired');
    given(partyRetirementDecider, [buyer, retired], unused).when('RetireParty', command).thenRefused('PartyRetired');
  });

  test('is refused once it was used, named by a protocol or voted on', () => {
    const expelled: PartyEvent = { type: 'PartyExpelled', data: { party: 'p', proposal: 'x' } };
    given(partyRetirementDecider, [buyer], { ...unused, isUsed: true })
      .when('RetireParty', command)
      .thenRefused('PartyInUse');
    given(partyRetirementDecider, [buyer], { ...unused, isNamed: true })
      .when('RetireParty', command)
      .thenRefused('PartyInUse');
    given(partyRetirementDecider, [buyer, expelled], unused).when('RetireParty', command).thenRefused('PartyInUse');
  });

  test('is refused while somebody represents it', () => {
    const data = { party: 'p', person: OREN, scope: [], until: after(NOON, { days: 1 }), invitation: 'i' };
    given(partyRetirementDecider, [buyer, { type: 'RepresentativeAppointed', data }], unused)
      .when('RetireParty', command)
      .thenRefused('PartyStillTied');
  });
});
