// Taking in a register: read whole or not at all, decided by two stewards, and never half there when a roll is fixed.
import { Readable } from 'node:stream';
import { describe, expect, test } from '@jest/globals';
import * as fc from 'fast-check';
import {
  charter,
  communityView,
  memberImportProcess,
  isImportTakingEffect,
  membership,
  personIdForNumber,
  registerFold,
  registerImportDecider,
  type StagedRow,
  type Readmission,
  type RegisterEvent,
} from '#community';
import { Namesakes } from '#community/register/namesakes.ts';
import { readRegister, REGISTER_UPLOAD } from '#community/register/register-file.ts';
import { openRegister } from '#community/register/register-table.ts';
import { proposalDecider } from '#governance/proposals/proposal.decider.ts';
import { after, SYSTEM_ACTOR } from '#kernel';
import { folded, given, NOON, recorded, type Past } from '../../support/given.ts';
import { RememberedView } from '../../support/memory-tables.ts';
import { admitted, ILMARI, inDeliberation, inForce, living, NOOR, P, steward, ZARA } from '../../governance/village.ts';
import { readUploadBytes } from '#runtime';

const KEY = Buffer.alloc(32, 7);
const I = '00000000-0000-5000-8000-0000000000ee';
const begun = { by: ZARA, digest: 'd' };
const proposed: RegisterEvent = {
  type: 'ImportProposed',
  data: { import: I, by: ZARA, persons: 2, parts: 2, digest: 'd' },
};
const confirmed = (entersAt = NOON): RegisterEvent => ({
  type: 'ImportConfirmed',
  data: { import: I, by: NOOR, entersAt },
});
const supported = (by: string): RegisterEvent => ({ type: 'ImportSupported', data: { import: I, by } });
const rejected: RegisterEvent = { type: 'ImportRejected', data: { import: I, by: NOOR, reason: 'r' } };
const rows: readonly StagedRow[] = [{ person: ILMARI, name: 'sealed' }];
const entered = (part: number, left: number): RegisterEvent => ({
  type: 'MembersEntered',
  data: { import: I, part, left, members: rows },
});
const context = (more: object = {}) => ({
  charter: living,
  membership: steward,
  begun,
  rows,
  wantedBy: 3,
  stewards: 3,
  ...more,
});

describe('an import', () => {
  const on = (past: readonly RegisterEvent[], more: object = {}) => given(registerImportDecider, past, context(more));

  test('is proposed by the steward who uploaded it, one at a time', () => {
    const propose = ['ProposeImport', { import: I, persons: 2, parts: 2 }] as const;
    on([])
      .when(...propose, { actor: ZARA })
      .then(proposed);
    on([])
      .when(...propose, { actor: NOOR })
      .thenRefused('NoSuchImport');
    on([], { membership: folded(membership, admitted(ZARA)) })
      .when(...propose, { actor: ZARA })
      .thenRefused('StewardRequired');
    for (const past of [[proposed], [proposed, confirmed()]])
      on(past)
        .when(...propose, { actor: ZARA })
        .thenRefused('ImportUnderWay', { import: I });
    on([proposed, rejected])
      .when(...propose, { actor: ZARA })
      .then(proposed);
  });

  test('is confirmed by a majority of the stewards and at least three, each counted once', () => {
    const confirm = (wantedBy: number, stewards: number, past: readonly RegisterEvent[] = [proposed], actor = NOOR) =>
      on(past, { wantedBy, stewards }).when('ConfirmImport', { import: I }, { actor });
    for (const [wantedBy, stewards] of [
      [2, 2],
      [2, 3],
      [3, 6],
      [4, 8],
    ] as const)
      confirm(wantedBy, stewards).then(supported(NOOR));
    for (const [wantedBy, stewards] of [
      [3, 2],
      [3, 3],
      [3, 5],
      [4, 6],
    ] as const)
      confirm(wantedBy, stewards).then(confirmed());
    confirm(3, 3, [proposed], ZARA).thenRefused('OwnImport');
    confirm(3, 3, [proposed, supported(NOOR)]).thenRefused('OwnImport');
    on([proposed, confirmed()]).when('ConfirmImport', { import: I }, { actor: NOOR }).thenRefused('NoSuchImport');
  });

  test('waits for objections as long as the charter says', () => {
    const rules = { ...(living as Extract<typeof living, { rules: object }>).rules, objections: { days: 7 } };
    const careful = folded(charter, ...inForce, {
      type: 'RulesChanged',
      data: { proposal: 'r', rules, charterRevision: 1 },
    });
    on([proposed], { charter: careful })
      .when('ConfirmImport', { import: I }, { actor: NOOR })
      .then(confirmed(after(NOON, { days: 7 })));
  });

  test('can be rejected until it is due', () => {
    const reject = ['RejectImport', { import: I, reason: 'r' }, { actor: NOOR }] as const;
    for (const past of [[proposed], [proposed, supported(ILMARI)]])
      on(past)
        .when(...reject)
        .then(rejected);
    on([proposed, confirmed(after(NOON, { days: 1 }))])
      .when(...reject)
      .then(rejected);
    on([proposed, confirmed()])
      .when(...reject)
      .thenRefused('NoSuchImport');
  });

  test('is entered in batches until it is complete', () => {
    const enter = ['EnterMembers', { import: I }, { actor: SYSTEM_ACTOR }] as const;
    on([proposed, confirmed()])
      .when(...enter)
      .then(entered(0, 1));
    on([proposed, confirmed(), entered(0, 1)])
      .when(...enter)
      .then(entered(1, 0));
    on([proposed, confirmed(), entered(0, 1), entered(1, 0)])
      .when(...enter)
      .thenRefused('NoSuchImport');
    on([proposed, confirmed(after(NOON, { days: 1 }))])
      .when(...enter)
      .thenRefused('NoSuchImport');
    // By a replica whose clock is behind the one's that has begun.
    const early = after(NOON, { seconds: -1 });
    on([proposed, confirmed()])
      .when('EnterMembers', { import: I }, { actor: SYSTEM_ACTOR, now: early })
      .thenRefused('NoSuchImport');
    on([proposed, confirmed(), entered(0, 1)])
      .when('EnterMembers', { import: I }, { actor: SYSTEM_ACTOR, now: early })
      .then(entered(1, 0));
    on([proposed, confirmed(), entered(0, 1)])
      .when('RejectImport', { import: I, reason: 'r' }, { actor: NOOR, now: early })
      .thenRefused('NoSuchImport');
    // Of who is a member by an own identity the number alone is new.
    const zara = { person: 'numbered', name: 'sealed', member: ZARA };
    const known = {
      ...entered(0, 1),
      data: { ...entered(0, 1).data, known: [{ person: 'numbered', member: ZARA }] },
    } as RegisterEvent;
    on([proposed, confirmed()], { rows: [zara, ...rows] })
      .when(...enter)
      .then(known);
    given(communityView, proposed, known).thenRow('registered', 'numbered', { member: ZARA });
    given(memberImportProcess, proposed, confirmed(), entered(0, 1)).thenOwed(I);
    given(memberImportProcess, proposed, confirmed(), entered(0, 1), entered(1, 0)).thenOwed();
  });

  test('is never half entered when a roll is fixed', () => {
    const freeze = (past: readonly RegisterEvent[], now = NOON) =>
      given(proposalDecider, inDeliberation, {
        charter: living,
        membership: steward,
        register: folded(registerFold, ...past),
        unregistered: [],
        uncatalogued: [],
        concerned: { persons: {}, parties: {} },
      }).when('FreezeProposal', { proposal: P, textRevision: 1 }, { actor: ZARA, now });
    for (const now of [NOON, after(NOON, { seconds: -1 })])
      freeze([proposed, confirmed(), entered(0, 1)], now).thenRefused('RegisterBeingEntered');
    for (const past of [
      [proposed],
      [proposed, confirmed(after(NOON, { days: 1 }))],
      [proposed, confirmed(), entered(0, 1), entered(1, 0)],
    ]) {
      expect(freeze(past).decision.accepted).toBe(true);
    }
  });
});

test('a partly entered import stops rolls from being fixed, whatever is decided and in any order', async () => {
  const deed = fc.tuple(
    fc.constantFrom('ProposeImport', 'ConfirmImport', 'RejectImport', 'EnterMembers'),
    fc.constantFrom(ZARA, NOOR),
  );
  await fc.assert(
    fc.property(fc.array(deed, { maxLength: 40 }), (deeds) => {
      let past: readonly (RegisterEvent | Readmission)[] = [];
      for (const [command, actor] of deeds) {
        const { decision } = given(registerImportDecider, past, context()).when(
          command,
          { import: I, persons: 3, parts: 3, reason: 'r' },
          { actor },
        );
        if (decision.accepted) past = [...past, ...decision.events];
        const parts = past
          .slice(past.findLastIndex(({ type }) => type === 'ImportProposed'))
          .filter(({ type }) => type === 'MembersEntered').length;
        if (parts > 0 && parts < 3) expect(isImportTakingEffect(folded(registerFold, ...past), NOON)).toBe(true);
      }
    }),
  );
});

test('an applicant is checked against every name from a register, and each name is read once', async () => {
  const applies = (person: string, name: string): Past[] => [
    { type: 'PersonLinked', data: { person, purpose: 'member', name, again: false } },
    { type: 'MembershipApplied', data: { person, invitation: 'i' } },
  ];
  const enters = (...members: (readonly [string, string])[]): Past => ({
    type: 'MembersEntered',
    data: { import: I, part: 0, left: 0, members: members.map(([person, name]) => ({ person, name })) },
  });
  const renamed: Past = {
    type: 'PersonLinked',
    data: { person: 'other', purpose: 'representative', party: 'p', name: 'Uma Ek', again: true },
  };
  const read: string[] = [];
  const namesakes = new Namesakes(
    (name) => (read.push(name), name === 'erased' ? undefined : name),
    () => KEY,
    () => Promise.resolve(undefined),
  );
  const past = recorded([
    ...applies('a', 'Berg Ola'),
    ...applies('b', 'Pia Lind'),
    enters(['ola', 'Ola Berg'], ['gone', 'erased']),
    enters(['pia', 'PIA LIND'], ['other', 'Lind, Pia']),
    renamed,
  ] as Past[]);
  const asOf = (position: number) => ({ position, tables: new RememberedView(communityView, past).at(position) });
  expect(await namesakes.findImportedNamesakes('a', asOf(5))).toEqual(['ola']);
  expect(await namesakes.findImportedNamesakes('b', asOf(5))).toEqual([]);
  const { length } = read;
  expect(await namesakes.findImportedNamesakes('b', asOf(6))).toEqual(['pia', 'other']);
  expect(read.slice(length).filter((name) => name.includes('Ola'))).toEqual([]);
  // Whoever brings another register is asked by the names of the day.
  const on = (person: string, name: string, line: number, member?: string) => ({
    person,
    name,
    line,
    ...(member === undefined ? {} : { member }),
  });
  const file = [
    on('n1', 'Ola Berg', 2),
    on('n2', 'Uma Ek', 3),
    on('n3', 'Lind Pia', 4, 'new'),
    on('pia', 'Pia Lind', 5),
    on('n5', 'erased', 6),
    on('n6', 'Pia Lind', 7),
  ];
  expect(await namesakes.findAmbiguousLines(file, asOf(7))).toEqual([
    { line: 2, fault: 'namesake', persons: ['a', 'ola'], text: 'Ola Berg' },
    { line: 3, fault: 'namesake', persons: ['other'], text: 'Uma Ek' },
    { line: 7, fault: 'namesake', persons: ['b'], text: 'Pia Lind' },
  ]);
});

test.each([
  ['Tomás Vega', 'Vega, Tomas'],
  ['Tomás Vega', 'Dr. Tomás Vega'],
  ['Tomás Vega', 'Tomás Luis Vega'],
  ['Dr. Tomás Luis Vega', 'Vega Tomas'],
  ['Jürgen Müller', 'Juergen Mueller'],
  ['Zara', 'ZARA'],
])('%s may match the register entry %s', async (member, onRegister) => {
  const past = recorded([
    { type: 'PersonLinked', data: { person: 'm', purpose: 'member', name: member, again: false } },
    { type: 'MembershipApplied', data: { person: 'm', invitation: 'i' } },
  ] as Past[]);
  const namesakes = new Namesakes(
    (name) => name,
    () => KEY,
    () => Promise.resolve(undefined),
  );
  const now = { position: 2, tables: new RememberedView(communityView, past).at(2) };
  expect(await namesakes.findAmbiguousLines([{ person: 'r', name: onRegister, line: 2 }], now)).toEqual([
    { line: 2, fault: 'namesake', persons: ['m'], text: onRegister },
  ]);
  expect(
    await namesakes.findAmbiguousLines(
      [
        { person: 'r', name: 'Luis Berg', line: 2 },
        { person: 's', name: 'Vega', line: 3 },
        { person: 't', name: 'Jürgen Moller', line: 4 },
      ],
      now,
    ),
  ).toEqual([]);
});

test('an applicant with only a first name is queried, unless the name is very common', async () => {
  const past = recorded([
    { type: 'PersonLinked', data: { person: 'm', purpose: 'member', name: 'Zara', again: false } },
    { type: 'MembershipApplied', data: { person: 'm', invitation: 'i' } },
  ] as Past[]);
  const namesakes = new Namesakes(
    (name) => name,
    () => KEY,
    () => Promise.resolve(undefined),
  );
  const lines = async (zaras: number) => {
    const rows = Array.from({ length: zaras }, (_, n) => ({ person: `r${n}`, name: `Zara Person ${n}`, line: n + 2 }));
    return (
      await namesakes.findAmbiguousLines([...rows, { person: 'o', name: 'Ola Berg', line: 99 }], {
        position: 2,
        tables: new RememberedView(communityView, past).at(2),
      })
    ).map(({ line }) => line);
  };
  expect(await lines(2)).toEqual([2, 3]);
  expect(await lines(6)).toEqual([]);
});

describe('the file', () => {
  const read = async (csv: string, size = 7) =>
    readRegister(
      await openRegister(
        await readUploadBytes(
          Readable.from(
            Buffer.from(csv)
              .toString('latin1')
              .match(new RegExp(`[^]{1,${size}}`, 'g'))
              ?.map((bit) => Buffer.from(bit, 'latin1')) ?? [],
          ),
          REGISTER_UPLOAD,
        ),
      ),
      KEY,
    );

  test('is read the same in any chunk size and column order, and with the extras that spreadsheets add', async () => {
    const expected = {
      rows: [
        { person: personIdForNumber(KEY, '7'), name: 'Zoë, of the Quay' },
        { person: personIdForNumber(KEY, '8'), name: 'Bo' },
      ],
    };
    for (const size of [1, 3, 1_000]) {
      expect(
        await read('\uFEFFName,"Number",Street\r\n"Zoë, of the Quay",7,x\r\n\r\n Bo , 8 \r\n', size),
      ).toMatchObject(expected);
      expect(await read('number\tname\n7\tZoë, of the Quay\n8\tBo', size)).toMatchObject(expected);
    }
  });

  test('does not block other work, however large or faulty it is', async () => {
    for (const line of [(n: number) => `${n},Ada`, () => '1,Ada', () => ',']) {
      let turns = 0;
      let isRead = false;
      const next = (): void => {
        turns += 1;
        if (!isRead) setImmediate(next);
      };
      setImmediate(next);
      await read(`number,name\n${Array.from({ length: 20_000 }, (_, n) => line(n)).join('\n')}`, 65_536).catch(
        () => {},
      );
      isRead = true;
      expect(turns).toBeGreaterThan(20);
    }
  });

  test('is accepted whole, or refused with a list of the faulty lines', async () => {
    // A row without anything in it is what spreadsheets save below the last one.
    const row = fc
      .record({
        number: fc.constantFrom('', ...Array.from({ length: 30 }, (_, n) => `${n}`)),
        name: fc.constantFrom('', 'Ada', 'Bo'),
      })
      .filter(({ number, name }) => number + name !== '');
    await fc.assert(
      fc.property(fc.array(row, { minLength: 1, maxLength: 12 }), async (people) => {
        const seen = new Set<string>();
        const wrong = people.flatMap(({ number, name }, at) => {
          const isWrong = number === '' || name === '' || seen.has(number);
          if (!isWrong) seen.add(number);
          return isWrong ? [at + 2] : [];
        });
        const answer = read(`number,name\n${people.map(({ number, name }) => `${number},${name}`).join('\n')}`).then(
          ({ rows: taken }) => taken.length,
          (refusal: { details: { faults: { line: number }[] } }) => refusal.details.faults.map(({ line }) => line),
        );
        expect(await answer).toEqual(wrong.length > 0 ? wrong : people.length);
      }),
    );
  });

  test('never has a name cut off at an unquoted comma', async () => {
    await expect(read('number,name\n0100,Ash, Abe\n0101,"Birk, Bo"\n0102\n')).rejects.toMatchObject({
      details: {
        faults: [
          { line: 2, fault: 'malformed' },
          { line: 4, fault: 'no-name' },
        ],
      },
    });
    await expect(read('number,name,street\n0100,Ash, Abe,\n')).rejects.toMatchObject({
      details: { faults: [{ line: 2, fault: 'malformed' }] },
    });
  });

  const names = async (csv: string | Buffer): Promise<string[]> =>
    (await readRegister(await openRegister(Buffer.from(csv)), KEY)).rows.map(({ name }) => name);
  const faults = async (csv: string | Buffer): Promise<unknown> =>
    names(csv).then(
      () => [],
      ({ details }: { details: { faults: unknown } }) => details.faults,
    );

  test.each([
    ['lines of another editor', 'number,name,street\r\n4711,Pia Lind,Quay 1\r\n4712,Nils Berg\n'],
    ['the line that Excel reads the separator from', 'sep=;\r\nnumber;name\r\n4711;Pia Lind\r\n4712;Nils Berg\r\n'],
    ['rows that are empty but for their separators', 'number;name\r\n4711;Pia Lind\r\n;\r\n4712;Nils Berg\r\n;\r\n'],
    ['a separator at the end of each line', 'number;name\n4711;Pia Lind;\n4712;Nils Berg;\n'],
    ['the same with a street', 'number,name,street\n4711,Pia Lind,Quay 1,\n4712,Nils Berg,Quay 2,\n'],
    ['a title above', 'Register of Ebbing; as of 1 March\n\nNr.;Name\n4711;Pia Lind\n4712;Nils Berg\n'],
    ['a sum below', 'Ausweisnummer;Nachname;Vorname\n4711;Lind;Pia\n4712;Berg;Nils\nSumme;;2\n'],
    ['a sum in words', 'Nr.;Name\n4711;Pia Lind\n4712;Nils Berg\nGesamtzahl:;2 Personen\n'],
    ['a sum that looks like a number', 'Name;Number\nPia Lind;4711\nNils Berg;4712\nTotal;2\n'],
    ['names beside surnames', 'Number;Name;Surname\n4711;Pia;Lind\n4712;Nils Berg;Berg\n'],
    ['first names apart', 'Number;Name;First name\n4711;Lind;Pia\n4712;Berg;Nils\n'],
    ['first names apart, and in the name, too', 'Number;Name;First name\n4711;Pia Lind;Pia\n4712;Nils Berg;Nils\n'],
    ['spaces from a web page', 'number;name\n4711;Pia\u00A0Lind\n4712;"Nils\nBerg"\n'],
    ['numbers kept from being reckoned with', 'number;name\n="04711";Pia Lind\n\'04712;Nils Berg\n'],
  ])('is read correctly with %s', async (_, csv) => {
    expect(await names(csv)).toEqual(['Pia Lind', 'Nils Berg']);
  });

  test.each([
    ['windows-1250', Buffer.from('\xa3ukasz D\xb9bek', 'latin1'), 'Łukasz Dąbek'],
    ['windows-1252', Buffer.from('Zo\xeb \x8aimek', 'latin1'), 'Zoë Šimek'],
  ])('in %s is read only once its charset is named', async (charset, written, name) => {
    const csv = Buffer.concat([Buffer.from('Nr.;Name\n1;'), written]);
    expect(await faults(csv)).toEqual([{ line: 1, fault: 'unclear-charset' }]);
    expect((await readRegister(await openRegister(csv, { charset }), KEY)).rows).toMatchObject([{ name }]);
    await expect(openRegister(csv, { charset: 'klingon' })).rejects.toMatchObject({ name: 'InvalidRegister' });
  });

  test.each([
    ['windows-1250', Buffer.from('\ufeffNr.;Name\n1;Pia', 'utf16le')],
    ['utf-16le', Buffer.from('\ufeffNr.;Name\n1;Pia', 'utf16le').swap16()],
    ['iso-8859-2', Buffer.from('Nr.;Name\n1;Ewa \x8cliwa', 'latin1')],
  ])('that cannot be in %s is asked about again', async (charset, csv) => {
    const faults = [{ fault: 'unclear-charset' }];
    await expect(openRegister(csv, { charset })).rejects.toMatchObject({ details: { faults } });
  });

  test('is refused if letters were lost when it was saved', async () => {
    expect(await faults('number,name\n1,MÃ¼ller\n2,K\uFFFDnig\n')).toMatchObject([{ line: 2 }, { line: 3 }]);
  });

  test('may list each person only once, however the number is written', async () => {
    for (const [one, other] of [
      ['12345678Z', '12345678z'],
      ['0012', '12'],
      ['12 34', '12-34'],
      ['4711', '4711.0'],
    ]) {
      expect(await faults(`number;name\n${one};Pia Lind\n${other};Pia Lind\n`)).toEqual([
        { line: 3, fault: 'duplicate', sameAs: 2 },
      ]);
    }
    expect(await names('number;name\n12/3;Pia\n123;Nils\n')).toHaveLength(2);
  });

  test('is refused if a spreadsheet has mangled a number', async () => {
    for (const text of ['1.23457E+11', '1,2E+11', '#N/A', '#NV', '#WERT!', '########', 'NaN', '12. Mrz', 'Mar-12']) {
      expect(await faults(`number;name\n1;Pia\n${text};Nils\n`)).toEqual([{ line: 3, fault: 'spoiled-number', text }]);
    }
    expect(await names('number;name\n1E10;Pia\n#12;Nils\nMAR-12-A;Kim')).toHaveLength(3);
  });

  test('may have numbers with letters, unless the letters name a month', async () => {
    expect(await names('number;name\nRIV-01;Pia\n12-ABC-3;Nils\n7 WEST;Kim')).toEqual(['Pia', 'Nils', 'Kim']);
  });

  test('does not mistake a name such as Sumner for a totals row', async () => {
    expect(await faults('name;number\nPia Lind;1\nSumner, Ann;\nSummer Lee;\nCount Basie;\n')).toEqual(
      [3, 4, 5].map((line) => ({ line, fault: 'no-number' })),
    );
  });

  test('must say which column to use when several could match', async () => {
    expect(await faults('Nr.;Ausweisnummer;Name\n1;4711;Pia\n')).toEqual([
      { line: 1, fault: 'unclear-column', columns: ['Nr.', 'Ausweisnummer'] },
    ]);
    expect(await names('Nr.;Number;Name\n1;4711;Pia\n')).toEqual(['Pia']);
    expect(await faults('Register\nlfd. Nr.;Name\n1;Pia\n')).toEqual([
      { line: 2, fault: 'no-such-column', columns: ['number'] },
    ]);
  });

  test('with only a header line lists nobody, as when its line breaks were lost', async () => {
    for (const empty of [
      '',
      'number,name\n',
      'number,name',
      'number,name0100,Ash0101,Birk',
      `number,name,street${'0100,Ash,Quay 1'.repeat(1_000)}`,
    ]) {
      await expect(read(empty, 4_000)).rejects.toMatchObject({ name: 'EmptyRegister' });
    }
    await expect(read('number,name\r0100,Ash\r')).resolves.toMatchObject({ rows: [{ name: 'Ash' }] });
  });

  test('is refused with its own faults and unclear matches to members in one list, in line order', async () => {
    const unclear = (rows: readonly { line: number }[]) =>
      Promise.resolve(rows.map(({ line }) => ({ line, fault: 'namesake' as const })));
    const csv = async (text: string) =>
      readRegister(await openRegister(Buffer.from(text)), KEY, { unclearIn: unclear });
    await expect(csv('number,name\n1,Ada\n2,\n3,Bo\n')).rejects.toMatchObject({
      details: {
        total: 3,
        faults: [
          { line: 2, fault: 'namesake' },
          { line: 3, fault: 'no-name' },
          { line: 4, fault: 'namesake' },
        ],
      },
    });
    // Who is on the lines that could not be read is not known.
    await expect(csv('number,name\n1,Ada\n2,"Bo\n')).rejects.toMatchObject({
      details: { total: 1, faults: [{ fault: 'malformed' }] },
    });
  });

  test('reports the first thousand faults and the total', async () => {
    await expect(read(`number,name\n${'1,\n'.repeat(1_200)}`, 999)).rejects.toMatchObject({
      name: 'InvalidRegister',
      details: { total: 1_200, faults: { length: 1_000 } },
    });
  });
});
