// A form takes its limits from the command's constraints, whatever their messages say.
import { expect, test } from '@jest/globals';
import { Type } from 'class-transformer';
import { IsInt, Length, Matches, Max, MaxLength, Min, ValidateNested } from 'class-validator';
import { renderToString } from 'preact-render-to-string';
import { toValidatedCommand } from '#http';
import { Rejection } from '#kernel';
import { IsText, Optional } from '#validation';
import { ErrorSummary, fieldErrorOf } from '#web/kit/form.tsx';
import { reader } from './reader.ts';

const REWORDED = { message: 'see rule 99' };

class Load {
  @Min(0.5, REWORDED) @Max(2000, REWORDED) readonly mass!: number;
}

class Titled {
  @Optional() @IsText(5) readonly title?: string;
}

class Entry extends Titled {
  @Optional() @MaxLength(3, REWORDED) readonly note?: string;
  @Optional() @Length(2, 4, REWORDED) readonly code?: string;
  @Optional() @Matches(/^\d+$/) readonly digits?: string;
  @Optional() @IsInt() readonly count?: number;
  @Optional() @ValidateNested() @Type(() => Load) readonly load?: Load;
}

async function rejectionFor(body: object): Promise<Rejection> {
  const validating = toValidatedCommand(Entry, body);
  const result: unknown = await validating.catch((error: unknown) => error);
  if (!(result instanceof Rejection)) throw new Error('the body was not rejected');
  return result;
}

async function errorFor(property: string, body: object): Promise<string | undefined> {
  const typed = new Map(Object.entries(body).map(([name, value]) => [name, String(value)]));
  return fieldErrorOf(reader({ refused: { rejection: await rejectionFor(body), typed } }), property);
}

test.each([
  ['title', { title: 'Copper!' }, /\b5 characters.* 2\b/],
  ['note', { note: 'Wire' }, /\b3 characters.* 1\b/],
  ['code', { code: 'ABCDEFG' }, /\b4 characters.* 3\b/],
  ['load.mass', { load: { mass: 0.25 } }, /\b0\.5\b/],
  ['load.mass', { load: { mass: 2001 } }, /\b2,000\b/],
])('the error for %s in %j states the limit', async (property, body, limit) => {
  expect(await errorFor(property, body)).toMatch(limit);
});

test('text that is too short is not called too long', async () => {
  expect(await errorFor('code', { code: 'A' })).not.toMatch(/\d/);
});

test('blank text counts as missing, unless another pattern rejected it', async () => {
  const missing = await errorFor('load.mass', { load: {} });
  expect(await errorFor('title', { title: '  ' })).toBe(missing);
  expect(await errorFor('digits', { digits: '  ' })).not.toBe(missing);
});

test.each(['-4', '−4'])('%s is called negative, not something other than a whole number', async (count) => {
  expect(await errorFor('count', { count })).toMatch(/negative/);
  expect(await errorFor('count', { count: 'four' })).toBe('Enter a whole number.');
});

test.each([
  ['Title', 'Title</a>: Fill this in.'],
  ['What is it called?', 'What is it called?</a> Fill this in.'],
])('the summary joins the label %j to its error', async (title, line) => {
  const visit = reader({ refused: { rejection: await rejectionFor({ title: ' ' }), typed: new Map() } });
  expect(renderToString(ErrorSummary({ visit, labels: { title } })!)).toContain(line);
});

test('the API gives only the property, the message and the code', async () => {
  expect(JSON.stringify((await rejectionFor({ note: 'Wire' })).details)).toBe(
    '{"problems":[{"property":"note","problem":"see rule 99","code":"maxLength"}]}',
  );
});
