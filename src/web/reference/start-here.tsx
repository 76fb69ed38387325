// The first page of the reference.
import { Title } from './frame.tsx';

const EXAMPLE = `curl "$URL/proposals/$PROPOSAL/ballot" -X PUT \\
  -H "Authorization: Bearer $TOKEN" \\
  -H "Idempotency-Key: $(uuidgen)" \\
  --json '{"choice":"yes"}'`;

export const StartHere = () => (
  <Title title="Start here">
    <p>
      <code>biolithic token PERSON</code> prints a token. Every command needs an <code>Idempotency-Key</code>, which
      makes it safe to resend:
    </p>
    <pre>{EXAMPLE}</pre>
  </Title>
);
