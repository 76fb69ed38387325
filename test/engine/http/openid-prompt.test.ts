// How an issuer is asked to let somebody choose another account.
import { expect, test } from '@jest/globals';
import { promptForAnotherAccount } from '#engine/http/auth/openid-issuer.ts';

test.each([
  ['https://accounts.google.com', 'select_account'],
  ['https://login.example/realms/town', 'login'],
])('%s gets prompt=%s', (issuer, prompt) => {
  expect(promptForAnotherAccount(issuer)).toBe(prompt);
});
