// Turns an event into a sentence. Any section of the texts can define `recordSentences`, with a template per event
// type:
//
//   SabotageReported: '{actor} reported [sabotage](/sabotage/{sabotage}) at {facility}.'
//
// `{name}` is a property of the event's data, or `actor`. Ids become names, and quantities and times are formatted.
// `{what}` is the amount and the material. `[text](path)` is a link. Personal text is never decrypted, so do not use
// it. `{arrival_arrived}` is the nested property `arrival.arrived`.
// The key `Type property=value` overrides `Type` if the data has that value; `Type property` does so for any value.
// If several of these keys match, the first one wins.
import { INSTANT, isUuid, quantityOf, type Quantity, type Recorded } from '#kernel';
import type { Part, Sentence } from '#messages';
import { formatExactQuantity } from '#web/kit/amount.tsx';
import type { Visit } from '#web/visit.ts';
import { actName, eventTextsOf } from '#web/words/event-texts.ts';
import { shortId, RecordNames } from './record-names.ts';

export type DescribeEvent = (event: Recorded) => Sentence;

type Data = Readonly<Record<string, unknown>>;
type Templates = Readonly<Record<string, string>>;

const LINK_OR_SLOT = /(\[[^\]]+\]\([^)]+\)|\{\w+\})/;
const LINK = /^\[(.+)\]\((.+)\)$/;
const SLOT = /\{(\w+)\}/g;
/**
 * An event without a sentence template is shown as a short label. The label names the first of these properties that
 * the event has.
 */
const SUBJECT_PROPERTIES = ['proposal', 'protocol', 'lot', 'facility', 'party', 'person', 'material'];
const LOTS = ['lot', 'part', 'into'];

/** The templates that match an event, most specific first. */
function templatesFor(templates: Templates, type: string, data: Data): string[] {
  const variants = Object.keys(templates).filter((key) => {
    if (!key.startsWith(`${type} `)) return false;
    const [name = '', value] = key.slice(type.length + 1).split('=');
    return value === undefined ? data[name] !== undefined : String(data[name]) === value;
  });
  return [...variants, type].flatMap((key) => templates[key] ?? []);
}

const valueAt = (data: Data, path: string): unknown =>
  path.split('_').reduce<unknown>((value, name) => (value as Data | undefined)?.[name], data);

const isQuantity = (value: unknown): value is Quantity =>
  typeof value === 'object' && value !== null && 'amount' in value && 'unit' in value;

class SentenceBuilder {
  private readonly data: Data;
  /** The persons and parties that the sentence has named so far. */
  private readonly named = new Set<string>();

  constructor(
    private readonly visit: Visit,
    private readonly things: RecordNames,
    private readonly event: Recorded,
  ) {
    this.data = { ...(event.data as Data), actor: event.actor };
  }

  buildSentence(templates: Templates): Sentence {
    const { actor, type } = this.event;
    const { record, people } = this.visit.words;
    const [first = '', ...rest] = this.fillTemplate(templates) ?? this.fallbackLabel();
    const isSigned = !isUuid(actor) || this.named.has(actor) || this.things.displayName(actor) === people.somebody;
    const signed = type === 'CorrectionMade' ? record.confirmedBy : record.enteredBy;
    return [
      first === people.somebody ? record.somebody : first,
      ...rest,
      ...(isSigned ? [] : [` ${signed({ name: this.things.displayName(actor) })}`]),
    ];
  }

  /** Fills in the first template whose placeholders the event can all supply. */
  private fillTemplate(templates: Templates): Sentence | undefined {
    for (const template of templatesFor(templates, this.event.type, this.data)) {
      const parts = template.split(LINK_OR_SLOT).map((piece) => this.renderPiece(piece));
      if (parts.every((part) => part !== undefined)) return parts.filter((part) => part !== '');
      this.named.clear();
    }
    return undefined;
  }

  /** The fallback for an event without a template: the actor, the event's name, and its subject. */
  private fallbackLabel(): Sentence {
    const { words } = this.visit;
    const { type, actor } = this.event;
    const label = eventTextsOf(words).recordLabels[type];
    const act = label === undefined ? actName(words, type) : undefined;
    const called = label ?? act ?? type.replace(/(?<=[a-z])[A-Z]/g, (capital) => ` ${capital.toLowerCase()}`);
    const name = SUBJECT_PROPERTIES.find((one) => typeof this.data[one] === 'string' && this.data[one] !== actor);
    const subject = name === 'lot' ? this.describeLot() : name && this.renderPlaceholder(name);
    const who = act !== undefined && isUuid(actor) ? [this.nameAndRemember(actor), ': '] : [];
    return [...who, called, ...(subject === undefined ? [] : [' (', subject, ')']), '.'];
  }

  private describeLot(): Part {
    const lot = this.things.lot(this.data['lot'] as string);
    return { ...lot, text: this.visit.words.materials.number({ number: lot.text }) };
  }

  /** Renders a piece of a template. Returns undefined if the event lacks a property that it needs. */
  private renderPiece(piece: string): Part | undefined {
    const [, text, path] = LINK.exec(piece) ?? [];
    if (text === undefined || path === undefined)
      return piece.startsWith('{') ? this.renderPlaceholder(piece.slice(1, -1)) : piece;
    return { text, to: path.replace(SLOT, (_, name: string) => encodeURIComponent(String(valueAt(this.data, name)))) };
  }

  private renderPlaceholder(name: string): Part | undefined {
    const { visit, things } = this;
    if (name === 'what') return this.describeAmount();
    const value = valueAt(this.data, name);
    if (typeof value === 'number') return visit.say.number(value);
    if (isQuantity(value)) return formatExactQuantity(visit, value);
    if (Array.isArray(value)) return visit.say.list(value.filter(isUuid).map((id) => this.nameAndRemember(id)));
    if (typeof value !== 'string') return undefined;
    if (name === 'proposal') return things.proposalLink(value) ?? shortId(value);
    if (name.endsWith('protocol')) return things.protocolLink(value) ?? value;
    if (name === 'material') return things.material(value);
    if (name === 'role') return (visit.words.clauses.roles as Templates)[value];
    if (LOTS.includes(name)) return things.lot(value);
    if (name === 'actor' || isUuid(value)) return this.nameAndRemember(value);
    return INSTANT.test(value) ? `${visit.say.full(value)}, ${visit.say.time(value)}` : value;
  }

  private nameAndRemember(id: string): string {
    this.named.add(id);
    return this.things.displayName(id);
  }

  /** Formats the amount and material. Handover events do not carry the amount, so it is taken from the transfer. */
  private describeAmount(): string | undefined {
    const { material, quantity, change, transfer } = this.data;
    if (typeof material !== 'string') return undefined;
    const row = isUuid(transfer) ? this.things.transferRow(transfer) : undefined;
    const amount = [quantity, change, row && quantityOf(row)].find(isQuantity);
    const stuff = this.things.material(material);
    if (!amount) return stuff;
    const size = formatExactQuantity(this.visit, { ...amount, amount: amount.amount.replace('-', '') });
    return this.visit.words.materials.of({ amount: size, material: stuff });
  }
}

/**
 * Returns a function that turns events into sentences. The caller must check that the reader may see them. Links keep
 * the visit's position.
 * Use `anonymous` for text that leaves the service: people appear as short ids, and links are dropped.
 */
export async function createEventDescriber(visit: Visit, { anonymous = false } = {}): Promise<DescribeEvent> {
  const things = await RecordNames.of(visit, anonymous);
  const templates = eventTextsOf(visit.words).recordSentences;
  const adjustLink = (part: Part): Part => {
    if (typeof part === 'string' || part.to === undefined) return part;
    return anonymous ? part.text : { ...part, to: visit.to(part.to) };
  };
  return (event) => new SentenceBuilder(visit, things, event).buildSentence(templates).map(adjustLink);
}
