// Asks a user to confirm their email address. They may have given it while the service could not send email.
import { ButtonLink } from './button-link.tsx';
import type { Visit } from '../visit.ts';

export function ConfirmEmailPrompt({ visit, address }: { readonly visit: Visit; readonly address: string }) {
  const { letters } = visit.words.joining;
  return (
    <p class="yours row">
      <span>
        <b>{letters.notConfirmed({ address })}</b> {letters.confirmFirst}
      </span>
      <ButtonLink href="/my-page#letters">{letters.confirmIt}</ButtonLink>
    </p>
  );
}
