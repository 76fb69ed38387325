// The check at a gate: finds the lot or container for a label, and says whether it may leave.
import { findLotUnchecked, mayLeaveInquiry, type containersView, type CustodyTables, type LotLeaving } from '#custody';
import { defined, type Instant } from '#kernel';
import type { Inquiry, ReaderOf } from '#runtime';
import { networkRejections } from './rejections.ts';

export const GATE_ANSWERS = ['yes', 'no', 'wait', 'not-yet'] as const;

export interface GateCheck {
  readonly answer: (typeof GATE_ANSWERS)[number];
  /** The id of the container that was checked. Null if the label belongs to a lot. */
  readonly container: string | null;
  readonly lots: readonly LotLeaving[];
}

/** The data that a gate check reads. The views and the log must all be at the same position. */
interface Sources {
  readonly custody: CustodyTables;
  readonly containers: ReaderOf<typeof containersView.tables>;
  readonly inquiries: {
    answer<A, R>(inquiry: Inquiry<A, R>, asked: A, asking: { by: string; asOf: number }): Promise<R>;
  };
  readonly position: number;
  readonly now: Instant;
}

const ID = /[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}/;

/**
 * Finds the lots or containers that match a label: a URL with an id from a QR code, or a typed lot number or container
 * name.
 */
function resolveLabel({ custody, containers }: Sources, label: string): string[] {
  const text = label.trim().toLowerCase();
  const id = ID.exec(text)?.[0];
  if (id) return findLotUnchecked(custody, id) || containers.container.get(id) ? [id] : [];
  const number = text.replace(/[\s-]/g, '');
  const lots = /^[0-9a-f]{8}$/.test(number)
    ? [
        ...custody.lot.find({ text: number, where: { number } }).rows,
        ...custody.emptied.list({ where: { number } }).rows,
      ]
    : [];
  const found =
    lots.length > 0 ? lots : [...containers.container.scan()].filter(({ name }) => name.toLowerCase() === text);
  return found.map(({ key }) => key);
}

/** The grounds that decide each answer. */
export const GATE_GROUNDS: Readonly<Record<GateCheck['answer'], readonly LotLeaving['ground'][]>> = {
  no: ['refused'],
  wait: ['depends', 'not-for-sale'],
  'not-yet': ['free', 'offered'],
  yes: ['handed-over'],
};

/** At the gate, Yes means "let it through", so it takes a handover. */
const answerOf = (lots: readonly LotLeaving[]): GateCheck['answer'] =>
  (['no', 'wait', 'not-yet'] as const).find((one) => lots.some(({ ground }) => GATE_GROUNDS[one].includes(ground))) ??
  'yes';

/**
 * Checks whether the lot or container with this label may leave. A container may leave only if every lot in it may.
 * @throws Rejection NoSuchLabel, LabelNotUnique
 */
export async function checkAtGate(
  sources: Sources,
  { label, to, by }: { readonly label: string; readonly to: string | undefined; readonly by: string },
): Promise<GateCheck> {
  const { containers, inquiries, position, now } = sources;
  const [id, ...others] = resolveLabel(sources, label);
  if (id === undefined) throw networkRejections.NoSuchLabel();
  if (others.length > 0) throw networkRejections.LabelNotUnique();
  const container = containers.container.get(id) ? id : null;
  const ids = container === null ? [id] : Array.from(containers.packed.scan({ container }), ({ key }) => key);
  const lots = await inquiries.answer(mayLeaveInquiry, { lots: ids, now, ...defined({ to }) }, { by, asOf: position });
  return { answer: answerOf(lots), container, lots };
}
