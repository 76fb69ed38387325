// Forms derived from commands: every kind of field is shown, and read back as the command's property.
import 'reflect-metadata';
import { expect, test } from '@jest/globals';
import { IsArray, IsBoolean, IsIn, IsInt, IsUUID, Matches, Max, Min } from 'class-validator';
import { renderToString } from 'preact-render-to-string';
import { StatedQuantity } from '#custody/lots/lot.commands.ts';
import { VetoProposal } from '#governance/enactment/enactment.commands.ts';
import { toValidatedCommand } from '#http';
import { commandForm } from '#web/command-form/command-form.ts';
import { deriveFormFields, readFields } from '#web/command-form/fields.tsx';
import { FormPage } from '#web/command-form/form.page.tsx';
import { loadProposalSubject } from '#web/pages/governance/proposals/subjects.ts';
import { IsInstant, IsText, Nested, Optional, PublicText } from '#validation';
import { publicNoteFor } from '#web/kit/public-note.tsx';
import { reader } from './reader.ts';

class BookCart {
  @IsText(1_000) readonly purpose!: string;
  @IsInt() @Min(1) @Max(12) readonly trips!: number;
  @IsIn(['small', 'large']) readonly size!: string;
  @IsBoolean() readonly covered!: boolean;
  @IsInstant() readonly from!: string;
  @Nested(() => StatedQuantity) readonly load!: StatedQuantity;
  @IsUUID() readonly driver!: string;
  @Optional() @Matches(/^[a-z-]+$/) readonly depot?: string;
  @Optional() @IsArray() readonly crew?: string[];
}

const KIM = { id: '6f9ad4f8-6e5b-5f5e-9d5c-6b1f1f0f7a11', name: 'Kim' };
const labels = {
  purpose: { label: 'Purpose' },
  trips: { label: 'Trips' },
  size: { label: 'Size', options: { small: 'Small', large: 'Large' } },
  covered: { label: 'Covered' },
  from: { label: 'From' },
  load: { label: 'Load' },
  driver: { label: 'Driver' },
  crew: { label: 'Crew' },
};
const fields = deriveFormFields(BookCart, Object.keys(labels), ['driver', 'crew']);
const TYPED = {
  purpose: 'Glass\r\nand tins',
  trips: '3',
  size: 'large',
  covered: 'on',
  from: '2147-07-01T09:30',
  'load.amount': '1250,5',
  'load.unit': 'TNE',
  driver: KIM.id,
  [`crew.${KIM.id}`]: 'on',
};
const BOOKED = {
  purpose: 'Glass\nand tins',
  trips: 3,
  size: 'large',
  covered: true,
  from: '2147-07-01T07:30:00.000Z',
  load: { amount: '1250.5', unit: 'TNE' },
  driver: KIM.id,
  crew: [KIM.id],
};
const inBerlin = reader({ language: 'de', timeZone: 'Europe/Berlin' });

const sent = (typed: Record<string, string>) =>
  toValidatedCommand(BookCart, readFields(fields, new Map(Object.entries(typed)), inBerlin));

const shown = (visit = inBerlin, initial = {}, people = [KIM]) =>
  renderToString(
    FormPage({
      visit,
      fields,
      initial,
      subject: { title: 'Carts', href: '/carts' },
      text: { title: 'Book a cart', fields: labels, consequence: '', submit: 'Book' },
      hidden: { textRevision: 2 },
      picked: { driver: people, crew: people },
      obstacle: undefined,
    }),
  );

async function refused(typed: Record<string, string>, people = [KIM]) {
  const rejection = await sent(typed).catch((error) => error);
  return shown(reader({ refused: { rejection, typed: new Map(Object.entries(typed)) } }), {}, people);
}

function expectFilledIn(html: string) {
  expect(html).toMatch(/<textarea[^>]*name="purpose"[^>]*>Glass\s+and tins</);
  expect(html).toMatch(/value="large"[^>]*checked/);
  expect(html).toMatch(/name="covered" checked/);
  expect(html).toContain('value="2147-07-01T09:30"');
  expect(html).toContain('value="1250,5"');
  expect(html).toMatch(/value="TNE" selected/);
  expect(html).toMatch(/name="driver"[^>]*checked[^>]*>Kim/);
  expect(html).toContain(`name="crew.${KIM.id}" checked`);
}

test('times and amounts are read in the community’s zone and the reader’s language', async () => {
  expect(await sent(TYPED)).toEqual(BOOKED);
});

test('an unticked box is false, and an optional field can stay empty', async () => {
  const typed = Object.fromEntries(Object.entries(TYPED).filter(([, value]) => value !== 'on'));
  expect(await sent(typed)).toEqual({ ...BOOKED, covered: false, crew: undefined });
});

test('initial values are shown as they would be typed', () => expectFilledIn(shown(inBerlin, BOOKED)));

test.each([
  ['0', 'Enter 1 or more.'],
  ['13', 'Enter 12 or less.'],
  ['many', 'Enter a whole number.'],
  ['', 'Fill this in.'],
])('“%s” trips come back with “%s” and everything that was typed', async (trips, fault) => {
  const html = await refused({ ...TYPED, trips });
  expect(html).toContain(`Trips</a>: ${fault}`);
  expectFilledIn(html);
});

test('a refused form keeps the revision that its reader saw', async () => {
  expect(shown()).toContain('name="hidden.textRevision:number" value="2"');
  expect(await refused({ 'hidden.textRevision:number': '1' })).toContain('name="hidden.textRevision:number" value="1"');
});

test('a truncated list can be searched without losing the ticked people', async () => {
  const town = Array.from({ length: 300 }, (_, n) => ({ id: `${n}`, name: `Member ${n}` }));
  expect(shown()).not.toContain('driver-search');
  expect(shown(inBerlin, {}, town)).toContain('name="driver-search"');
  expect(await refused({ [`crew.${KIM.id}`]: 'on', 'crew-search': 'Lee' }, [])).toContain(
    `name="crew.${KIM.id}" checked`,
  );
});

test('a search keeps the person who was chosen, reports no fault, and leaves Enter to the form', async () => {
  const html = await refused({ driver: KIM.id, 'driver-search': 'Lee', find: 'driver' }, []);
  expect(html).toMatch(new RegExp(`value="${KIM.id}"[^>]*checked`));
  expect(html).not.toContain('role="alert"');
  expect(/<button[^>]*>/.exec(html)?.[0]).not.toContain('name="find"');
});

test.each(['driver', 'crew', 'depot'])('%s cannot be a field without a picker', (name) => {
  expect(() => deriveFormFields(BookCart, [name], [])).toThrow(`No form field fits BookCart.${name}`);
});

/** Checked by the compiler. */
export function incompleteTexts() {
  const form = { path: ':proposal', subject: loadProposalSubject } as const;
  const { veto } = inBerlin.words.guardians;
  const ground = { label: 'Why?', options: { unlawful: 'Unlawful' } };
  // @ts-expect-error a label is missing
  commandForm(VetoProposal, { ...form, text: () => ({ ...veto, fields: { ground: veto.fields.ground } }) });
  // @ts-expect-error an option is missing
  commandForm(VetoProposal, { ...form, text: () => ({ ...veto, fields: { ...veto.fields, ground } }) });
}

class PostNotice {
  @PublicText() @IsText(100) readonly title!: string;
  @PublicText() @IsText(100) readonly text!: string;
  @IsText(100) readonly contact!: string;
  @IsInt() readonly days!: number;
}

test.each([
  [['contact', 'days'], []],
  [['title', 'days'], ['title-hint">This will be public.']],
  [['title', 'text', 'days'], ['hint">What you write here will be public.']],
  [
    ['title', 'text', 'contact'],
    ['title-hint">This will be public.', 'text-hint">This will be public.'],
  ],
])('a form with the fields %j says which are public', (names, notes) => {
  const texts = Object.fromEntries(names.map((name) => [name, { label: name }]));
  const page = FormPage({
    visit: reader(),
    subject: { title: 'Notices', href: '/notices' },
    text: { title: 'Post a notice', fields: texts, consequence: '', submit: 'Post it' },
    fields: deriveFormFields(PostNotice, names, []),
    initial: {},
    hidden: {},
    picked: {},
    obstacle: undefined,
  });
  expect(renderToString(page).match(/[a-z-]*hint">[^<]*/g) ?? []).toEqual(notes);
});

test('a text is called public only if the charter makes it so', () => {
  const notesUnder = (rules: object) =>
    (['decision', 'enacted', 'picture'] as const).map((when) => publicNoteFor(reader({ rules }), when, 'field'));
  const publicity = { totals: false, names: false, pictures: true };
  expect(notesUnder({ publicity })).toEqual(Array.from({ length: 3 }, () => 'This will be public.'));
  expect(notesUnder({ privateDecisions: true })).toEqual([
    undefined,
    'This will be public once it is in force.',
    undefined,
  ]);
});
