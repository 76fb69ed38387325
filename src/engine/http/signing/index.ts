// Exports only the local token issuer, so that the command line can sign tokens without loading the web framework.
export { SigningIssuer } from '../auth/local-issuer.ts';
