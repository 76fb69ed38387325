// The proposal form's question of who decides, which is asked only where the council may.
import { BODIES, hasCouncil, type Decided } from '#community';
import { FieldGroup } from '#web/kit/form.tsx';
import { BEYOND_THE_COUNCIL, isHandedToCouncil, isMembersDecision } from '#governance/proposal-state/council.ts';
import { readCouncilRecord } from '#governance/protocol-status/council.queries.ts';
import type { Entry, Sheet } from './fields/sheet.ts';
import { RadioOption } from './fields/values.tsx';

const FIELD = 'decidedBy';
/** The name of the button that sends a text to the members after the council was refused. */
const TO_MEMBERS = 'toMembers';

/** A link can say who is to decide. */
export const bodyFieldsFromQuery = ({ query }: Sheet['visit']): Entry[] =>
  query[FIELD] ? [[FIELD, query[FIELD]]] : [];

export const fillBody = ({ decidedBy = 'members' }: Decided): Entry => [FIELD, decidedBy];

export const readBody = (sheet: Sheet): { readonly decidedBy?: 'council' } =>
  sheet.get(FIELD) === 'council' && sheet.isBlank(TO_MEMBERS) ? { decidedBy: 'council' } : {};

interface Props {
  readonly sheet: Sheet;
  /** Set if the text was admitted for the members, and so stays with them. */
  readonly staysWithMembers: boolean;
  /** The protocol that is being changed, which has no field. */
  readonly protocol: string | undefined;
}

export function BodyField({ sheet, staysWithMembers, protocol = sheet.get('protocol') }: Props) {
  const { visit } = sheet;
  const words = visit.words.council;
  const record = readCouncilRecord(sheet.choices.governance);
  if (!hasCouncil(record.rules) || staysWithMembers) return null;
  if (!isHandedToCouncil(sheet.get('kind'), record.rules)) return <p class="soft">{words.notHandedOver}</p>;
  const decision = ['barrier', 'ends', 'replaces'].map((name) => sheet.get(name)).find(Boolean);
  if (isMembersDecision({ protocol: protocol || undefined, decision }, record))
    return <p class="soft">{words.membersOnly}</p>;
  const chosen = sheet.get(FIELD) === 'members' ? 'members' : 'council';
  return (
    <FieldGroup visit={visit} name={FIELD} label={words.who}>
      {BODIES.toReversed().map((body) => (
        <RadioOption name={FIELD} option={[body, ...words.bodies[body]]} checked={body === chosen} required />
      ))}
    </FieldGroup>
  );
}

/** Under a refusal that only concerns the council, one tap sends the same text to the members. */
export function ToMembersButton({ sheet: { visit } }: Pick<Props, 'sheet'>) {
  if (!BEYOND_THE_COUNCIL.some((name) => name === visit.refused?.rejection.name)) return null;
  return (
    <div class="acts">
      <button class="btn" name={TO_MEMBERS} value="true">
        {visit.words.council.toMembers}
      </button>
    </div>
  );
}
