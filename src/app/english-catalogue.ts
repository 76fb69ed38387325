// Every English text by its key, in the form of a catalogue. Translators work from this.
import { declaredTexts, type Catalogue } from '#messages';
import { declaredRefusals } from '#web/words/refusals.ts';
// Loading the modules declares their texts and rejections.
import '#web/web.module.ts';

export const englishCatalogue = (): Catalogue => ({ ...declaredTexts(), ...declaredRefusals() });
