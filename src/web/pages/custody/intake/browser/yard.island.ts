// The yard's script. It is built once for each language, so that a phone loads only one language's texts.
import type { intake } from '../texts.ts';
import { unpackTexts } from '#engine/messages/unpack.ts';
import { startYardApp } from './start.tsx';

/** Filled in by the build. */
declare const YARD_TEXTS: string;
declare const YARD_LOCALE: string;

void startYardApp({ ...unpackTexts<typeof intake>(YARD_TEXTS), locale: YARD_LOCALE });
