// The shares of an allocation clause: a percentage for each party, and numbered lines for purposes.
import type { Allocation } from '#community';
import { isUuid } from '#kernel';
import { humaniseCode } from '#web/kit/clause.ts';
import { slugify } from '#web/kit/slugify.ts';
import { fieldErrorOf, Field } from '#web/kit/form.tsx';
import { listActiveParties } from '#web/kit/members.ts';
import { EditButton } from './groups.tsx';
import { fieldPath, type Entry, type Input, type Sheet } from './sheet.ts';

type Shares = Allocation['shares'];
type Share = Shares[number];

const MAX_SHARES = 100;
const SPARE_LINES = 2;
/** 100%, in basis points. */
const WHOLE = 10_000;

const parseBasisPoints = (percent: string): number =>
  /^\d*[.,]?\d{1,2}$/.test(percent) ? Math.round(100 * Number(percent.replace(',', '.'))) : NaN;
const basisPointsOf = ({ share: { n, d } }: Share): number => Math.floor((WHOLE * n) / d);

/** Reads the shares typed into the form. A share of 0% is ignored, like an empty line. */
const parseTypedShares = (sheet: Sheet, at: string) =>
  sheet
    .keysUnder(at)
    .filter((key) => !sheet.isBlank(fieldPath(at, key)))
    .map((key) => ({
      to: isUuid(key) ? key : slugify(sheet.get(`${at}.${key}.name`)),
      points: parseBasisPoints(sheet.get(`${at}.${key}.percent`).trim()),
    }))
    .filter(({ points }) => points !== 0);

/** The longest name for a purpose. The name is stored as a code, and a longer one would be truncated. */
const MAX_PURPOSE_LENGTH = 50;

function validateShares(sheet: Sheet, at: string): string | undefined {
  const typed = parseTypedShares(sheet, at);
  const names = sheet.keysUnder(at).map((key) => sheet.get(`${at}.${key}.name`).trim());
  if (names.some(({ length }) => length > MAX_PURPOSE_LENGTH)) return 'sharesShort';
  if (typed.length === 0) return 'sharesGiven';
  if (typed.length > MAX_SHARES) return 'maxLength';
  if (typed.some(({ points }) => Number.isNaN(points))) return 'sharesInPercent';
  if (typed.some(({ to }) => to === '')) return 'sharesNamed';
  if (new Set(typed.map(({ to }) => to)).size < typed.length) return 'sharesDistinct';
  return typed.reduce((sum, { points }) => sum + points, 0) > WHOLE ? 'sharesFit' : undefined;
}

function ShareLines({ sheet, at }: { readonly sheet: Sheet; readonly at: string }) {
  const { visit } = sheet;
  const words = sheet.words.clauses.shares;
  const keys = sheet.keysUnder(at);
  const parties = new Set([...listActiveParties(visit, 'facility').map(({ id }) => id), ...keys.filter(isUuid)]);
  const typed = keys.filter((key) => /^\d{1,3}$/.test(key) && !sheet.isBlank(fieldPath(at, key)));
  const next = Number(typed.at(-1) ?? -1) + 1;
  const lines = [...typed, ...Array.from({ length: SPARE_LINES }, (_, n) => String(next + n))];
  const fault = fieldErrorOf(visit, at);
  const shareFieldProps = (key: string, part: string) => {
    const name = `${at}.${key}.${part}`;
    return { visit, name, value: sheet.get(name) };
  };
  const renderPercentField = (key: string, label: string) => (
    <Field {...shareFieldProps(key, 'percent')} label={`${label} (%)`} type="number" min={0} max={100} step={0.01} />
  );
  return (
    <fieldset id={at.replaceAll('.', '-')} class={fault === undefined ? 'field share-lines' : 'field share-lines bad'}>
      <legend>{words.title}</legend>
      <p class="hint">{words.hint}</p>
      {fault !== undefined && <span class="err">{fault}</span>}
      {[...parties].map((id) => renderPercentField(id, visit.name(id)))}
      {lines.map((key, n) => (
        <fieldset>
          <legend class="unseen">
            {words.purpose} {n + 1}
          </legend>
          <Field
            {...shareFieldProps(key, 'name')}
            label={words.purpose}
            publicWhen="enacted"
            autocomplete="off"
            autofocus={n === typed.length && sheet.isJustAdded(at)}
          />
          {renderPercentField(key, words.share)}
        </fieldset>
      ))}
      <div class="acts">
        <EditButton edit={[[fieldPath(at, '_more'), '']]}>{words.more}</EditButton>
      </div>
    </fieldset>
  );
}

export const sharesInput = (sheet: Sheet): Input<Shares> => ({
  fill: (value, at) =>
    value.flatMap((one, n): Entry[] => {
      const percent = String(basisPointsOf(one) / 100);
      if (isUuid(one.to)) return [[`${at}.${one.to}.percent`, percent]];
      return [
        [`${at}.${n}.name`, humaniseCode(one.to)],
        [`${at}.${n}.percent`, percent],
      ];
    }),
  /** Shares keep their order. An unchanged share keeps its exact fraction, so that a third does not become 33.33%. */
  read(at, before = []) {
    const typed = parseTypedShares(sheet, at);
    const fault = validateShares(sheet, at);
    if (fault) return sheet.addError(at, sheet.words.clauses.shares.title, fault);
    const all = typed.map(({ to, points }): Share => {
      const unchanged = before.find((one) => one.to === to && basisPointsOf(one) === points);
      return unchanged ?? { to, share: points % 100 === 0 ? { n: points / 100, d: 100 } : { n: points, d: WHOLE } };
    });
    const order = [...before, ...all].map(({ to }) => to);
    return all.toSorted((a, b) => order.indexOf(a.to) - order.indexOf(b.to));
  },
  show: (at) => <ShareLines sheet={sheet} at={at} />,
});
