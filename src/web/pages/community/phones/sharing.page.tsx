// Offers to hand this browser to the person that a link is for.
import { ActionButton } from '#web/kit/action-button.tsx';
import { Checkbox, ErrorSummary, PostForm } from '#web/kit/form.tsx';
import { Headline } from '#web/kit/headline.tsx';
import { NewPinFields } from '#web/kit/pin.tsx';
import type { Visit } from '#web/visit.ts';
import { namesPath } from './paths.ts';

const ACTION = '/phone/sharing';

interface Props {
  readonly visit: Visit;
  /** The path of the other person's link. */
  readonly to?: string | undefined;
  /** A route that makes the link itself. */
  readonly action?: string;
}

function FirstPinForm({ visit, to, action = ACTION }: Props) {
  const { sharing: words, settings } = visit.words.phone;
  return (
    <PostForm action={action} autocomplete="off">
      <p>{words.first({ name: visit.name(visit.viewer.person ?? '') })}</p>
      <input type="hidden" name="to" value={to} />
      <NewPinFields visit={visit} />
      <Checkbox visit={visit} name="isOwner:boolean" label={words.owner} hint={settings.ownerHint} checked />
      <button class="btn wide" data-leaves="">
        {words.handOver}
      </button>
    </PostForm>
  );
}

function HandOver({ label, ...props }: Props & { readonly label: string }) {
  const { visit, to, action = ACTION } = props;
  if (!visit.canSharePhone) return null;
  if (visit.phone)
    return (
      <PostForm action={action} class="hand-over">
        <input type="hidden" name="to" value={to} />
        <button class="btn line wide" data-leaves="">
          {label}
        </button>
      </PostForm>
    );
  return (
    <details class="hand-over" open={visit.refused?.typed.has('new-pin')}>
      <summary class="btn line wide">{label}</summary>
      <FirstPinForm {...props} />
    </details>
  );
}

/** Beside a link that the reader shows to somebody else. */
export const HereWithMe = (props: Props) => <HandOver {...props} label={props.visit.words.phone.sharing.here} />;

/** On the page that somebody else's link has opened in the reader's browser. A script keeps the link's code. */
export const ShareThisPhone = ({ visit }: Pick<Props, 'visit'>) => (
  <HandOver visit={visit} to={visit.url} label={visit.words.phone.sharing.share} />
);

/** For somebody who has just been added, and now has to wait. */
export const HandBack = ({ visit, to }: Pick<Props, 'visit' | 'to'>) =>
  visit.phone?.active && (
    <ActionButton action="/phone/lock" values={{ to: namesPath(to) }} class="hand-over" wide>
      {visit.words.phone.sharing.handBack}
    </ActionButton>
  );

export const SharePhonePage = ({ visit }: Pick<Props, 'visit'>) => (
  <div class="slim hand-over">
    <Headline>
      <b>{visit.words.phone.sharing.share}</b>
    </Headline>
    <ErrorSummary visit={visit} />
    {visit.canSharePhone && <FirstPinForm visit={visit} to={visit.submittedField('to')} />}
  </div>
);
