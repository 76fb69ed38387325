// The fields of a resolution: whether it is a standing rule, and which earlier one it replaces or ends.
import type { ResolutionTerms } from '#community';
import { withoutIsolates } from '#messages';
import { measureInWords } from '#web/kit/clause.ts';
import { shortenToExcerpt } from '#web/kit/excerpt.ts';
import type { Visit } from '#web/visit.ts';
import { protocolStatusView } from '#governance/protocol-status/protocol-status.view.ts';
import { groupInput } from './fields/groups.tsx';
import { fieldPath, type Entry, type Input, type Sheet } from './fields/sheet.ts';
import { checkboxInput, radioInput } from './fields/values.tsx';

/** A title has at most 200 characters. This leaves room for the words around the one that is quoted. */
const MAX_QUOTED_LENGTH = 170;

/** The earlier resolution is chosen on its own page, so the form only says which it is. */
const targetInput = (sheet: Sheet, how: 'replaces' | 'ends'): Input<string> => ({
  fill: (id, at) => [[at, id]],
  read: (at) => sheet.get(at) || undefined,
  show(at) {
    const id = sheet.get(at);
    if (id === '') return null;
    const titleOf = () => sheet.choices.governance.resolution.get(id)?.title;
    return (
      <>
        <input type="hidden" name={at} value={id} />
        <p class="big">{measureInWords(sheet.visit, { kind: 'resolution', [how]: id }, titleOf)}</p>
      </>
    );
  },
});

function onceInput(sheet: Sheet, isCompact: boolean): Input<boolean> {
  const { label, standing, once } = sheet.visit.words.decisions.resolutions.kind;
  const checkbox = checkboxInput(sheet, once.label);
  const radios = radioInput(sheet, { label, isOptional: true }, [
    ['', standing.label, standing.hint],
    ['true', once.label, once.hint],
  ]);
  return isCompact ? checkbox : { ...checkbox, show: (at) => radios.show(at) };
}

export function resolutionInput<T extends ResolutionTerms>(sheet: Sheet, isCompact: boolean): Input<T> {
  const adopting = { replaces: targetInput(sheet, 'replaces'), once: onceInput(sheet, isCompact) };
  const ending = { ends: targetInput(sheet, 'ends') };
  const group = (inputs: object) => groupInput<T>(sheet, inputs);
  return {
    ...group({ ...adopting, ...ending }),
    show: (at, before) => group(sheet.isBlank(fieldPath(at, 'ends')) ? adopting : ending).show(at, before),
  };
}

/** **Propose to replace it** starts from the resolution's words, and **Propose to end it** from a title. */
export async function fieldsFromResolution(visit: Visit): Promise<Entry[]> {
  const { kind, replaces, ends } = visit.query;
  const id = kind === 'resolution' && visit.viewer.member && (replaces ?? ends);
  const row = id ? (await visit.read(protocolStatusView)).resolution.get(id) : undefined;
  if (!row) return [];
  const { key, title, prose, once } = row;
  if (replaces !== undefined) return Object.entries({ replaces: key, title, prose, once: once ? 'true' : '' });
  const titleFor = visit.words.decisions.proposing.titles['repeal-protocol'];
  const ending = titleFor({ title: shortenToExcerpt(title, MAX_QUOTED_LENGTH) });
  return Object.entries({ ends: key, title: withoutIsolates(ending) });
}

/** The heading of a form that replaces or ends a resolution, and why it cannot if that is no longer in force. */
export function describeResolutionForm(sheet: Sheet) {
  const { words, refused, params } = sheet.visit;
  const id = sheet.get('replaces') || sheet.get('ends');
  if (id === '' || sheet.get('kind') !== 'resolution') return undefined;
  const { replacing, ending } = words.decisions.resolutions;
  const isGone = !refused && !params['proposal'] && sheet.choices.governance.resolution.get(id)?.state !== 'in-force';
  return {
    headline: (sheet.isBlank('ends') ? replacing : ending).headline,
    lack: isGone && words.refusals('ResolutionNotInForce'),
  };
}
