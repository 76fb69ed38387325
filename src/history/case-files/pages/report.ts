// Tells what a case file says, and how much of it is proven. The file, the verify page and the command line all use
// this report.
import type { Language } from '#messages';
import type { HandoverFound, LotFound, RefusalFound, RulingFound, Summary, VoteFound } from '../index.ts';
import type { Quantity } from '#kernel';
import { Formats } from '#web/formats.ts';
import { wordsIn, type Words } from '#web/words';
import { tellAccount, type Chapter } from './account.ts';
import { capitalise, CaseFileNames } from './names.ts';

export interface Report {
  readonly title: string;
  readonly asOf: string;
  readonly account: readonly Chapter[];
  /** The account's paragraphs as plain text. */
  readonly outcome: readonly string[];
  readonly checked: readonly string[];
  /** Claims that the log entries do not prove. The reader has to take the service's word for them. */
  readonly word: readonly string[];
  readonly notShown: readonly string[];
}

/** Lines that do not apply are `false` or undefined, and are dropped. */
type Lines = { readonly [K in 'outcome' | 'checked' | 'word' | 'notShown']?: readonly (string | false | undefined)[] };

const ALL_DIGITS = 15;

class CaseFileReportBuilder {
  private readonly all: Words;
  private readonly words: Words['caseFiles'];
  private readonly say: Formats;
  private readonly summary: Summary;
  private readonly names: CaseFileNames;

  constructor(summary: Summary, language: Language) {
    this.summary = summary;
    this.all = wordsIn(language);
    this.words = this.all.caseFiles;
    this.say = new Formats(language, summary.timeZone, 0);
    this.names = new CaseFileNames(summary.findings, summary, this.words.people);
  }

  build(): Report {
    const { all, words, say, summary, names } = this;
    const { title, at, position, shown, hidden, findings, disclosed } = summary;
    const { votes = [], lot, handover, refusal, rulings = [] } = findings;
    const parts: Lines[] = [
      { checked: [words.checked.signed, words.checked.entries({ count: shown, formatted: say.number(shown) })] },
      { word: [disclosed && words.word.disclosed] },
      { word: [words.word.complete, words.word.actors, words.word.inEffect, words.word.names] },
      { outcome: [findings.votes?.length === 0 && words.outcome.noVote] },
      lot ? this.describeLot(lot) : {},
      handover ? this.describeHandover(handover) : {},
      refusal ? this.describeRefusal(refusal) : {},
      ...votes.map((one) => this.describeVote(one)),
      ...rulings.map((one) => this.describeRuling(one)),
      { notShown: [words.notShown.truth, words.notShown.oneHistory] },
      { notShown: [words.notShown[disclosed ? 'otherPersonal' : 'personal'], words.notShown.later] },
      { notShown: [hidden > 0 && words.notShown.hidden({ count: hidden, formatted: say.number(hidden) })] },
    ];
    const collectLines = (list: keyof Lines): string[] =>
      parts.flatMap((part) => part[list] ?? []).filter((line) => typeof line === 'string');
    const correctedTo = handover?.firstRecorded && handover.arrived && this.formatAmount(handover.arrived);
    const account = tellAccount(
      { summary, words: all, say, names, correctedTo },
      collectLines('outcome').map(capitalise),
    );
    return {
      title,
      asOf: words.asOf({ moment: `${say.full(at)}, ${say.time(at)}`, position: say.number(position) }),
      account,
      outcome: account
        .flatMap(({ paragraphs }) => paragraphs)
        .map((one) => (typeof one === 'string' ? one : all.people.said({ text: one.quote }))),
      checked: [...new Set(collectLines('checked'))],
      word: [...new Set(collectLines('word'))],
      notShown: collectLines('notShown'),
    };
  }

  private describeVote({ time, certificate, elected, isAnnulled, checked, agrees }: VoteFound): Lines {
    const { words, say } = this;
    const formatCount = (count: number): string => say.number(count);
    const counts =
      'unopened' in certificate
        ? words.outcome.unopened({ ballots: formatCount(certificate.unopened) })
        : 'election' in certificate
          ? words.outcome.options({
              ballots: formatCount(certificate.ballots),
              abstain: formatCount(certificate.abstain),
            })
          : words.outcome.yesAndNo({
              yes: formatCount(certificate.yes),
              no: formatCount(certificate.no),
              abstain: formatCount(certificate.abstain),
            });
    const winner = 'election' in certificate ? (elected ?? certificate.election.elected) : undefined;
    // Generated titles name nobody, so only their codes tell several winners apart.
    const seated = 'election' in certificate ? certificate.election.winners : undefined;
    const sentences = [
      words.outcome[certificate.override ? 'override' : 'vote']({
        day: say.full(time),
        counts,
        roll: formatCount(certificate.roll),
      }),
      winner === undefined
        ? this.all.decisions.outcome[certificate.outcome]
        : seated
          ? this.all.decisions.elections.elected({ names: say.list(seated) })
          : words.outcome.elected({ option: winner }),
      ...(isAnnulled ? [words.outcome.annulled] : []),
    ];
    const hasBallots = checked !== 'certificate';
    return {
      outcome: [sentences.join(' '), !agrees && words.outcome.differs],
      checked: [agrees && hasBallots && words.checked[checked]({ day: say.full(time) })],
      word: [
        checked !== 'ballots' && words.word[checked]({ day: say.full(time) }),
        hasBallots && Boolean(certificate.delegation?.carried) && words.word.loads,
        hasBallots && Boolean(certificate.spoiled) && words.word.spoiled,
      ],
    };
  }

  private describeLot({ held }: LotFound): Lines {
    const { outcome, checked } = this.words;
    if (!held) return { outcome: [outcome.partOfLot] };
    const { quantity, material, owner, custodian } = held;
    const sentence =
      quantity.amount === '0'
        ? outcome.emptyLot({ owner: this.names.person(owner), holder: this.names.person(custodian) })
        : outcome.lot({
            goods: this.describeMaterial(quantity, material),
            owner: this.names.person(owner),
            holder: this.names.person(custodian),
          });
    return { outcome: [sentence], checked: [checked.lot] };
  }

  private describeHandover(found: HandoverFound): Lines {
    const { material, from, to, offered, state, arrived, firstRecorded, refused, answer, isOfferChecked } = found;
    const { outcome, checked, word } = this.words;
    const sentences = [
      outcome.offered({
        giver: this.names.person(from),
        receiver: this.names.person(to),
        goods: this.describeMaterial(offered, material),
      }),
      outcome.states[state],
      arrived &&
        (firstRecorded
          ? outcome.corrected({ first: this.formatAmount(firstRecorded), last: this.formatAmount(arrived) })
          : outcome.arrived({ amount: this.formatAmount(arrived) })),
      refused && outcome.refusedPart({ amount: this.formatAmount(refused) }),
      answer && outcome.answers[answer],
    ];
    return {
      outcome: [sentences.filter(Boolean).join(' ')],
      checked: [checked.handover, isOfferChecked && checked.offered],
      word: [!isOfferChecked && word.offered],
    };
  }

  private describeRefusal({ party, material, quantity, grounds, isChecked }: RefusalFound): Lines {
    const { outcome, checked, word } = this.words;
    return {
      outcome: [
        outcome.refusal({ party: this.names.person(party), goods: this.describeMaterial(quantity, material) }),
        ...grounds,
      ],
      checked: [isChecked && checked.refusal],
      word: [!isChecked && word.refusal],
    };
  }

  private describeRuling({ votes, isChecked, agrees, isDrawWrong }: RulingFound): Lines {
    const { checked, word } = this.words;
    return {
      checked: [isChecked && agrees && checked.ruling, isChecked && !isDrawWrong && checked.draw],
      word: [votes && (isChecked ? word.judges : word.ruling)],
    };
  }

  private formatAmount({ amount, unit }: Quantity): string {
    return this.all.units[unit]({ amount: this.say.decimal(amount, ALL_DIGITS), isPlural: amount !== '1' });
  }

  private describeMaterial(quantity: Quantity, material: string): string {
    return this.all.materials.of({
      amount: this.formatAmount(quantity),
      material: this.summary.names[material] ?? material,
    });
  }
}

export const buildCaseFileReport = (summary: Summary, language: Language): Report =>
  new CaseFileReportBuilder(summary, language).build();
