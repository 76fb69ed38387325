// On a shared phone, each form names the person who opened it, so that it cannot be sent as anybody else.
import { createContext } from 'preact';
import { useContext } from 'preact/hooks';
import { AUTHOR_FIELD, type SharedPhone } from '#http';

/** The frame provides it. */
export const PhoneContext = createContext<SharedPhone | undefined>(undefined);

export function AuthorField() {
  const author = useContext(PhoneContext)?.active;
  return author ? <input type="hidden" name={AUTHOR_FIELD} value={author.person} /> : null;
}
