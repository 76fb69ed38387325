// The steps of adopting a protocol: choosing it, matching its materials and parties, and the ordinary proposal form.
import { NameQuestion } from '#web/kit/name-question.tsx';
import { hasExpiryDate, isModel, type LeftOut, type MatchResult, type ProtocolFile } from '#chronicle/adoption';
import type { Clause } from '#community';
import { clauseInWords, materialInWords, humaniseCode } from '#web/kit/clause.ts';
import { FileField } from '#web/kit/file.tsx';
import { Field, ErrorSummary, PostForm, Select } from '#web/kit/form.tsx';
import { Section } from '#web/kit/section.tsx';
import { UserText } from '#web/kit/written.tsx';
import type { Entry, Sheet } from '#web/pages/governance/proposals/proposing/fields/sheet.ts';
import type { TextForm } from '#web/pages/governance/proposals/proposing/text.fields.tsx';
import {
  CannotProposeNotice,
  ProposalErrorSummary,
  ProposalForm,
} from '#web/pages/governance/proposals/proposing/text.page.tsx';
import type { Visit } from '#web/visit.ts';
import { withFileNames } from './file-names.ts';
import { ModelProtocolList } from './offer.tsx';
import { AdoptedFromNote } from './origin.tsx';
import { mayAddMaterials, type Question, type Questions } from './questions.ts';
import { UPLOAD } from './read-protocol-file.ts';
import { Headline } from '#web/kit/headline.tsx';

export const mayAdopt = ({ viewer, isPast }: Visit): boolean => viewer.member && !isPast;

function ProtocolImportForms({ visit }: { readonly visit: Visit }) {
  const words = visit.words.adoption.start;
  return (
    <>
      <PostForm action="/adoption">
        <Field
          visit={visit}
          name="address"
          label={words.address}
          hint={words.addressHint}
          value={visit.query['address']}
          inputMode="url"
          autocapitalize="off"
          autocomplete="off"
          spellcheck={false}
          required
        />
        <div class="acts">
          <button class="btn">{words.fetch}</button>
        </div>
      </PostForm>
      <details class="by-file" open={visit.refused?.typed.has('address') === false}>
        <summary>{words.byFile}</summary>
        <PostForm action="/adoption" enctype="multipart/form-data">
          <FileField visit={visit} name="file" label={words.file} limit={UPLOAD.bytes} required />
          <div class="acts">
            <button class="btn line">{words.read}</button>
          </div>
        </PostForm>
      </details>
    </>
  );
}

export function StartPage({ visit }: { readonly visit: Visit }) {
  const { adoption } = visit.words;
  return (
    <>
      <a class="back" href={visit.to('/protocols')}>
        {visit.words.frame.tabs.rules}
      </a>
      <Headline detail={adoption.start.lead}>{adoption.title}</Headline>
      <ErrorSummary visit={visit} />
      <div class="two">
        <Section title={adoption.start.another}>
          {mayAdopt(visit) ? <ProtocolImportForms visit={visit} /> : <CannotProposeNotice visit={visit} />}
        </Section>
        <Section title={adoption.models.title}>
          <ModelProtocolList visit={visit} />
        </Section>
      </div>
    </>
  );
}

interface AdoptionProps {
  readonly visit: Visit;
  readonly file: ProtocolFile;
}

const AdoptionHeading = ({ visit, file }: AdoptionProps) => (
  <>
    <p class="when">
      <a href={visit.to('/adoption')}>{visit.words.adoption.title}</a>
    </p>
    <h1>
      <b>{file.title}</b>
    </h1>
    <AdoptedFromNote visit={visit} origin={file.source} />
  </>
);

function ImportedProtocolText({ visit, file }: AdoptionProps) {
  const theirs = withFileNames(visit, file);
  return (
    <Section title={visit.words.decisions.protocols.says}>
      {file.clauses.map((clause) => (
        <p class="big">{clauseInWords(theirs, clause)}</p>
      ))}
      <UserText class="soft">{file.prose}</UserText>
    </Section>
  );
}

/** Shows a model protocol to a reader who may not propose it. */
export const ModelPage = (props: AdoptionProps) => (
  <>
    <AdoptionHeading {...props} />
    <ImportedProtocolText {...props} />
    <CannotProposeNotice visit={props.visit} />
  </>
);

export function MatchingPage({ kept, questions, ...props }: AdoptionProps & { kept: string; questions: Questions }) {
  const { visit } = props;
  const { materials, parties } = questions;
  const words = visit.words.adoption.matching;
  const { choose, adding } = visit.words.decisions.proposing;
  const renderQuestion = ({ field, label, hint, options, suggested }: Question) => (
    <Select
      visit={visit}
      name={field}
      label={label}
      hint={hint}
      value={suggested}
      options={suggested === '' ? [['', choose], ...options] : options}
      required
    />
  );
  const labels = Object.fromEntries([...materials, ...parties].map(({ field, label }) => [field, label]));
  return (
    <>
      <AdoptionHeading {...props} />
      <ErrorSummary visit={visit} labels={labels} />
      <div class="two">
        <ImportedProtocolText {...props} />
        <PostForm action="/adoption/matching">
          <input type="hidden" name="kept" value={kept} />
          <NameQuestion visit={visit} />
          {materials.length > 0 && (
            <Section title={words.materials}>
              {!mayAddMaterials(visit) && <p class="soft">{adding.material.whoCan}</p>}
              {materials.map(renderQuestion)}
            </Section>
          )}
          {parties.length > 0 && (
            <Section title={words.parties}>
              <p class="soft">{words.partiesHint}</p>
              {parties.map(renderQuestion)}
            </Section>
          )}
          <div class="acts">
            <button class="btn">{words.act}</button>
          </div>
          <p class="soft apart">{words.next}</p>
        </PostForm>
      </div>
    </>
  );
}

function DroppedClausesSection({ visit, file, leftOut }: AdoptionProps & { readonly leftOut: readonly LeftOut[] }) {
  if (leftOut.length === 0 && !hasExpiryDate(file)) return null;
  const words = visit.words.adoption.leftOut;
  const theirs = withFileNames(visit, file);
  const describeDroppedParts = ({ whole, materials, parties, protocols }: LeftOut): string => {
    const names = [
      ...materials.map((code) => materialInWords(theirs, code)),
      ...parties.map((id) => theirs.name(id)),
      ...protocols.map((code) => words.mandate({ protocol: humaniseCode(code) })),
    ];
    return whole ? words.whole : words.without({ names: visit.say.list(names) });
  };
  return (
    <Section class="left-out" title={words.title}>
      <ul class="news">
        {leftOut.map((one) => (
          <li>
            <b>{describeDroppedParts(one)}</b>
            <span>
              {words.there({
                clause: clauseInWords(theirs, file.clauses.find(({ id }) => id === one.clause) as Clause),
              })}
            </span>
          </li>
        ))}
        {hasExpiryDate(file) && (
          <li>
            <b>{words.expiry}</b>
          </li>
        )}
      </ul>
    </Section>
  );
}

interface DraftProps extends Pick<MatchResult, 'leftOut'> {
  readonly sheet: Sheet;
  readonly form: TextForm;
  readonly file: ProtocolFile;
  /**
   * Hidden fields that hold the protocol file and the user's matches. The next request rebuilds the original draft from
   * them, to compare with the submitted form.
   */
  readonly carried: readonly Entry[];
}

export function DraftPage({ sheet, form, file, leftOut, carried }: DraftProps) {
  const { visit, words } = sheet;
  return (
    <>
      <AdoptionHeading visit={visit} file={file} />
      <p class="big">{visit.words.adoption.adapt[isModel(file.source) ? 'model' : 'protocol']}</p>
      <ProposalErrorSummary visit={visit} />
      <DroppedClausesSection visit={visit} file={file} leftOut={leftOut} />
      <ProposalForm sheet={sheet} form={form} action="/adoption/draft">
        {carried.map(([name, value]) => (
          <input type="hidden" name={name} value={value} />
        ))}
        <div class="acts">
          <button class="btn">{words.act}</button>
        </div>
        <p class="soft">{words.next}</p>
      </ProposalForm>
    </>
  );
}
