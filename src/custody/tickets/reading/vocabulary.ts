// The words that ticket files use for columns, units and states, in English, German, Portuguese and French.
import { buildWarningWordsPattern, toNormalisedWords } from '#community';
import type { FileUnit } from './amounts.ts';

/**
 * Normalises a name for comparison, ignoring case, accents and punctuation. Keeps the asterisk of a hazardous waste
 * code.
 */
export const normaliseName = (text: string): string =>
  toNormalisedWords(text).join(' ') + (text.includes('*') ? '*' : '');

/** Normalises a ticket number, because spreadsheets drop leading zeros and add thousands separators. */
export const normaliseTicketNumber = (ticket: string): string =>
  normaliseName(ticket.replace(/[.,]00?$|(?<=\d)[.,'’ ](?=\d{3}\b)/g, '')).replace(/^0+(?=\d)/, '');

function createWordLookup<Meaning extends string>(
  entries: Record<Meaning, string>,
): (text: string) => Meaning | undefined {
  const meanings = Object.keys(entries) as Meaning[];
  const byWord = new Map(
    meanings.flatMap((meaning) => entries[meaning].split(/\s+/).map((word) => [word, meaning] as const)),
  );
  return (text) => (text === '' ? undefined : byWord.get(toNormalisedWords(text).join('')));
}

/**
 * Looks up the unit that a word names. "ton" is kept separate, because it may be metric, short or long and the keeper
 * has to be asked.
 */
export const parseUnitWord = createWordLookup<Exclude<FileUnit, 'STN' | 'LTN'> | 'ton'>({
  ton: 'ton tons tn',
  LBR: 'lb lbs pound pounds',
  KGM: 'kg kgs kgm kilo kilos kilogram kilograms kilogramm quilos',
  TNE: 't to mg tne tonne tonnes tonnen tonelada toneladas',
  GRM: 'g grm gram grams gramm gramas',
  LTR: 'l ltr litre litres liter liters litro litros',
  MTQ: 'm3 mtq cbm',
  H87: 'pc pcs piece pieces h87 ea each items st stk stck stuck un unid unidades pecas',
});

const parseColumnWord = createWordLookup({
  ticket: `ticket ticketno ticketnr ticketnumber ticketid docket docketno beleg belegnr belegnummer wiegeschein wiegescheinnr
    wiegescheinnummer scheinnr wiegenr talao ntalao notalao guia bon nbon nticket noticket`,
  number: 'nr no n number nummer numero id',
  date: 'date day datetime timestamp datein ticketdate datum tag wiegedatum datumzeit datumuhrzeit data datahora dateheure',
  time: 'time timein zeit uhrzeit zeitpunkt hora heure',
  material: `material materialname product commodity wastetype sorte artikel abfallart fraktion produkt produto residuo
    matiere materiau produit dechet`,
  description: 'description item bezeichnung descricao designation',
  wasteCode:
    'wastecode ewc ewccode lowcode avv avvnr avvnummer avvschlussel abfallschlussel ler codigoler codedechet ced',
  source: 'source from origin provenance herkunft von quelle origem proveniencia origine',
  supplier: 'supplier lieferant anlieferer erzeuger fornecedor produtor apporteur fournisseur',
  customer: 'customer customername client kunde cliente',
  gross:
    'gross grossweight grosswt firstweight weightin brutto bruttogewicht erstwagung erstgewicht bruto pesobruto brut poidsbrut',
  tare: 'tare tareweight tarewt secondweight weightout tara taragewicht leergewicht zweitwagung zweitgewicht',
  net: 'net nett netweight nettweight netwt netto nettogewicht liquido pesoliquido poidsnet',
  weight: 'weight mass gewicht masse peso poids',
  quantity: 'quantity qty menge quantidade quantite',
  amount: 'amount',
  unit: 'unit units uom einheit me mengeneinheit unidade unite',
  vehicle:
    'vehicle vehiclereg registration plate truck fahrzeug kennzeichen kfz veiculo matricula placa vehicule immatriculation',
  direction: 'direction inout richtung einausgang ea sentido movimento sens',
  status: 'status estado situacao statut etat',
  type: 'type transactiontype typ art vorgang tipo',
  void: 'void voided cancelled canceled storno storniert anulado annule',
  remark:
    'remark remarks note notes comment comments bemerkung bemerkungen hinweis obs observacao observacoes remarque',
});
export type Column = NonNullable<ReturnType<typeof parseColumnWord>>;

const MEASURES: readonly Column[] = ['gross', 'tare', 'net', 'weight', 'quantity', 'amount'];
const FOREIGN_UNIT = /^(gal|gallons|oz|yd3|yds|yards|cy|cwt)$/;
const MONEY = /[€£$%]/;

/** A heading's words, without case and accents: `NetWeight` gives `net weight`. */
export const headingWords = (text: string): string[] => toNormalisedWords(text.replace(/(?<=[a-z])(?=[A-Z])/g, ' '));

/** The unit named in a heading, or ''. A short unit such as "t" or "to" counts only as the last of several words. */
export function findUnitInHeading(heading: string): string {
  const words = headingWords(heading);
  const isInUnitPosition = (word: string, at: number): boolean =>
    /^(kg|lb|ton)/.test(word) || (at > 0 && at === words.length - 1) || (words.length === 1 && word.length > 2);
  return (
    words.findLast((word, at) => (parseUnitWord(word) || FOREIGN_UNIT.test(word)) && isInUnitPosition(word, at)) ?? ''
  );
}

/** `Straw (kg)` gives `Straw`. */
export function withoutUnit(heading: string): string {
  const ending = /(?:[ _,]+(?:in|em|en))?[ _,/([]+([\p{L}\d³]+)\.?[)\]]?$/u.exec(heading);
  return ending && parseUnitWord(ending[1] ?? '') ? heading.slice(0, ending.index) : heading;
}

/** Recognises a known heading, with an optional unit: `Netto (kg)`, `weight_kg`, `Menge in t`. */
export function recogniseHeading(text: string): { readonly column: Column; readonly unit: string } | undefined {
  if (MONEY.test(text)) return undefined;
  const column = parseColumnWord(text);
  if (column) return { column, unit: '' };
  const words = headingWords(text).filter((word) => !['in', 'em', 'en'].includes(word));
  const unit = words.pop() ?? '';
  const measure = words.length === 0 && /^(kg|tonne[sn])$/.test(unit) ? 'weight' : parseColumnWord(words.join(''));
  return measure && MEASURES.includes(measure) && (parseUnitWord(unit) || FOREIGN_UNIT.test(unit))
    ? { column: measure, unit }
    : undefined;
}

/**
 * Patterns that suggest what an unknown heading means. The first match wins, and the keeper is always asked to confirm
 * it.
 */
const HINTS = {
  other:
    /price|preis|preco|prix|cost|\b(vat|mwst|ust|iva|tva|tax|fee|charge|rate|value|valor|eur|gbp|usd|chf)\b|wert\b|betrag|montant|pay|zahlung|\bpaid$|printed|manual|gedruckt|invoice|rechnung|driver|fahrer|motorista|operator|bediener|\buser|phone|address|adresse|morada|(vehicle|truck|customer|container|account|weight|tare) type|plate|\breg\b|kennzeichen/,
  time: /^(?!.*dat).*(time|zeit|hora|heure)/,
  date: /\bdat[aeu]|datum|fecha|\bday\b/,
  wasteCode: /\b(ewc|avv|ler|low|eural)\b|schlussel|waste code/,
  filter:
    /status|\bstate\b|estado|situa|direc|richtung|sentido|\b(in out|i o|flow|mode|sens)\b|mov[ei]ment|vorgang(?!.*n(umme)?r)|(trans\w*|ticket|load|weigh\w*|operation) type|(wiege|beleg|buchungs|liefer)art|richting/,
  unit: /\bunits?\b|\buom\b|einheit|unidade/,
  gross: /gross|brut|\b(1st|first|1) (w|pes)|erstw/,
  tare: /\btar[ae]|\b(2nd|second|2) (w|pes)|zweitw|leer/,
  net: /\bnet|netto|liquido/,
  ticket:
    /ticket|docket|receipt|slip|schein|beleg|talao|\b(trans\w*|serial|seq\w*|ref\w*|bon|guia|rst|wtn)\b|(weigh|wiege|wagung|vorgang|pesagem)\w* ?(no|nr|num|id)/,
  weight: /weight|\bwt\b|gewicht|\bpeso|poids|tonnage|\b(qty|quant\w+|mass|volume)\b|menge/,
  material:
    /materia|matiere|produ[ckit]|commodity|grade|waste|sorte|arti[kgc]|abfall|fra[ck]tion|residuo|dechet|stream|goods|\bitem|stoff/,
  source:
    /supplier|vendor|seller|source|origin|customer|client|producer|liefer|kunde|herkunft|erzeuger|fornecedor|origem|proveedor|\bparty/,
} as const;
export type Hint = keyof typeof HINTS;

export function guessHeadingMeaning(heading: string): Hint | undefined {
  const words = headingWords(heading).join(' ');
  if (MONEY.test(heading)) return 'other';
  // Columns such as "Void date" and "Cancelled by user" are filled in only for cancelled tickets.
  if (/\b(void|an+ul)|cancel|storn|delet|losch/.test(words)) return 'filter';
  // Without this, "producer" would match the pattern for "product".
  if (/produ(cer|tor|cteur)/.test(words)) return 'source';
  return (Object.keys(HINTS) as Hint[]).find((hint) => HINTS[hint].test(words));
}

/**
 * Words suggesting that a line is not an intake. They only prompt a question, because they can mislead: a landfill
 * calls an incoming load a "sale", since it sells disposal.
 */
export const WARNING_WORDS = buildWarningWordsPattern({
  anywhere: `void cancel deleted storn ungültig ungultig gelöscht an+ul estorno outbound outgoing outward d[ei]spatch rejected
    reversal reversed duplicate fehlwiegung uitgaand warenausgang auslieferung verkauf`,
  alone: `o out output abfuhr abgang uscita aus ausg[aä]nge? sa[ií]das? sorties? salidas? uit sales? sold sell venda vente export shipped shipment shipping outflow
    transfer return(?:ed)? refund credit gutschrift abholung expedição test open pending incomplete offen aberto pendente ouvert`,
});

/** On a line that the keeper says is no intake, these mean that the load went out. */
export const SALE_WORDS = /^(sales?|sold|sell|verkauf|venda|vente|venta|shipped|shipment)$/i;

export const parseStateWord = createWordLookup({
  incoming: `in i e inbound incoming inward received ein eingang anlieferung annahme entrada entree ok done closed complete completed
    valid paid invoiced fertig abgeschlossen gebucht erledigt fechado concluido valido termine valide`,
  outgoing: 'out outbound outgoing outward dispatch aus ausgang auslieferung saida sortie',
  open: 'open pending incomplete offen aberto pendente ouvert',
  cancelled: 'void voided cancelled canceled deleted storno storniert ungultig anulado cancelado estorno annule',
});

export const saysCancelled = (remark: string): boolean =>
  parseStateWord(toNormalisedWords(remark)[0] ?? '') === 'cancelled';

export const saysNo = (text: string): boolean =>
  /^(|0|n|no|nein|nao|non|false|falsch|falso|faux)$/.test(normaliseName(text));

export const saysSum = (text: string): boolean => toNormalisedWords(text).some((word) => SUM.test(word));

const SUM = /^((sub)?tota(ls?|is|ux)|sum|\w*summe|gesamt|insgesamt|ubertrag|soma|somme)$/;
