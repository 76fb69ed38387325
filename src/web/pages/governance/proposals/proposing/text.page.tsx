// The form element that wraps a proposal's fields, and its error summary.
import type { ComponentChildren } from 'preact';
import { canonicalCharterText } from '#community';
import { CharterTextChange } from '#web/pages/community/charter/text-change.tsx';
import { ButtonLink } from '#web/kit/button-link.tsx';
import { ErrorSummary, PostForm } from '#web/kit/form.tsx';
import { NameQuestion } from '#web/kit/name-question.tsx';
import type { Visit } from '#web/visit.ts';
import type { Problem, Sheet } from './fields/sheet.ts';
import type { TextForm } from './text.fields.tsx';
import { ToMembersButton } from './council.fields.tsx';

export function ProposalErrorSummary({ visit }: { readonly visit: Visit }) {
  const problems = (visit.refused?.rejection.details['problems'] ?? []) as readonly Problem[];
  const labels = Object.fromEntries(problems.map(({ property, label }) => [property, label ?? property]));
  return <ErrorSummary visit={visit} labels={labels} />;
}

/** For a form that chooses a measure. If the charter's text has changed since it was opened, shows the difference. */
export function NewMeasureErrorSummary({ sheet }: { readonly sheet: Sheet }) {
  const { visit } = sheet;
  if (visit.refused?.rejection.name !== 'NeedsRebase' || sheet.get('kind') !== 'change-charter-text')
    return <ProposalErrorSummary visit={visit} />;
  const replaces = canonicalCharterText(visit.community?.charterText ?? '');
  return (
    <>
      <ErrorSummary visit={visit} text={visit.words.charter.text.overtaken} />
      <CharterTextChange visit={visit} change={{ replaces, text: canonicalCharterText(sheet.get('text')) }} />
    </>
  );
}

interface ProposalFormProps {
  readonly sheet: Sheet;
  readonly form: TextForm;
  readonly action: string;
  /** An idea's author is told about resolutions only when they make it a proposal. */
  readonly isIdea?: boolean;
  /** Shown above the fields. */
  readonly lead?: ComponentChildren;
  readonly children: ComponentChildren;
}

export function ProposalForm({ sheet, form, action, isIdea, lead, children }: ProposalFormProps) {
  return (
    <PostForm action={action} class="proposing writing">
      {/* The Enter key presses a form's first button. This hidden one makes Enter submit the form rather than trigger an edit button. */}
      <button class="unseen" tabindex={-1} aria-hidden="true" />
      <ToMembersButton sheet={sheet} />
      <NameQuestion visit={sheet.visit} />
      {lead}
      {sheet.get('kind') === 'resolution' && sheet.isBlank('ends') && !isIdea && (
        <p class="unenforced">{sheet.words.unenforced}</p>
      )}
      {form.show(sheet)}
      {children}
    </PostForm>
  );
}

export function CannotProposeNotice({ visit }: { readonly visit: Visit }) {
  const { membersOnly, signIn, past } = visit.words.decisions.proposing;
  return (
    <>
      <p class="big">{visit.viewer.member ? past : membersOnly}</p>
      {visit.viewer.person === undefined && <ButtonLink href={visit.signInPath}>{signIn}</ButtonLink>}
    </>
  );
}
