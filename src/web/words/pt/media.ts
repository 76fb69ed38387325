// Texts for published pictures, sound and film.
import type { Words } from '../en/index.ts';

export const media: Words['media'] = {
  kinds: { picture: 'Imagem', sound: 'Gravação de som', film: 'Vídeo' },
  withdrawn: 'Havia aqui uma imagem ou gravação. Foi retirada.',
  withheld: 'Havia aqui uma imagem ou gravação. Não é pública.',
  download: 'Descarregar',
  manage: { agreed: 'Dar às pessoas a ligação para retirarem o consentimento', nobody: 'Alterar ou retirar' },
  whoWrites: (names) => `Aqui escrevem os cronistas ou, enquanto não houver, os administradores. Peça a ${names}.`,
  notAllowed: 'Os estatutos não permitem publicar imagens, som ou vídeo.',
  seeRule: 'Ver a regra',
  file: 'Imagem, som ou vídeo',
  fileHint:
    'A localização que o telemóvel anota no ficheiro é removida. Um drone ou uma câmara de ação pode gravar também o percurso, que fica no vídeo. Não mostre onde o material está guardado.',
  photo: 'Fotografia',
  photoHint: 'A localização é removida. Não mostre onde o material está guardado.',
  addPhoto: 'Juntar uma fotografia',
  describe: {
    title: 'Alterar a descrição',
    fields: {
      description: { label: 'O que se vê ou ouve?', hint: 'Para quem não consegue ver ou ouvir.' },
      consent: {
        label: 'As pessoas que aparecem concordaram?',
        hint: 'Avise-as primeiro: qualquer pessoa pode copiar o que é publicado, e as cópias não podem ser recolhidas. Vai receber uma ligação com a qual elas podem retirar o ficheiro deste site.',
        options: { agreed: 'Sim, avisei-as e todas concordaram', nobody: 'Não é possível reconhecer ninguém' },
      },
    },
    consequence: 'A alteração aplica-se a todas as páginas que mostram o ficheiro.',
    submit: 'Guardar',
  },
  handOver: {
    title: 'Ligação para retirar',
    agreed: 'Dê esta ligação a todas as pessoas que se veem ou ouvem.',
    nobody: 'Registou que não é possível reconhecer ninguém. Se alguém se opuser, dê-lhe esta ligação.',
    how: 'Não é preciso ter conta. Quem tiver a ligação pode apagar o ficheiro, por isso não a publique.',
    forThem: 'Retirar agora',
  },
  withdraw: {
    title: 'Guarde esta ligação, caso mude de ideias',
    intro: (community) =>
      `${community} pode publicar esta imagem ou gravação. Pode retirá-la aqui a qualquer momento, sem dar explicações.`,
    notPublic: (description) => `De momento não é pública. A descrição é: «${description}»`,
    consequence: 'Ao retirá-la, é apagada de vez de todas as páginas deste site.',
    copies: 'As cópias que outras pessoas já fizeram não podem ser recolhidas.',
    submit: 'Retirar',
    done: 'Foi retirada',
    deleted: (community) => `O ficheiro foi apagado. ${community} já não o mostra, nem nas páginas do passado.`,
  },
  recordSentences: {
    MediumAdded: '{actor} juntou uma imagem ou gravação para publicar.',
    'MediumDescribed consent=agreed':
      '{actor} registou que as pessoas numa imagem ou gravação concordaram com a publicação.',
    MediumDescribed: '{actor} registou que não é possível reconhecer ninguém numa imagem ou gravação.',
    MediumWithdrawn: 'Uma imagem ou gravação foi retirada.',
    MediaPlaced: '{actor} definiu as imagens e gravações que uma página pública mostra.',
  },
};
