// Sends mail with nodemailer, either over SMTP or, by default, as .eml files in a directory.
import { mkdir, rename, writeFile } from 'node:fs/promises';
import { isIP } from 'node:net';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { defined, errorCodeOf } from '#kernel';
import { MailUnavailable, provesNoMailbox, type Delivery, type Letter, type Mail, SenderRefused } from './mail.ts';

/** The most simultaneous connections to the server. */
const CONNECTIONS = 5;
/** The timeout for connecting to the mail server, in ms. */
const CONNECT_TIMEOUT_MS = 10_000;
const SOCKET_TIMEOUT_MS = 30_000;

const DEFAULT_FROM = 'biolithic@localhost';

/** Loaded on first use, because it takes a third of a thread's startup time and most threads send no mail. */
const loadNodemailer = () => import('nodemailer');

/** Converts a letter to nodemailer's format. File and URL access are turned off. */
const toNodemailerMessage = ({ id, to, subject, text, language, unsubscribe }: Letter, from: string) => ({
  from,
  to: { name: '', address: to },
  subject,
  text,
  messageId: `<${id}@${from.slice(from.lastIndexOf('@') + 1).replace(/>$/, '')}>`,
  // Marks the mail as automatic, so that auto-responders do not reply (RFC 3834).
  headers: {
    'Auto-Submitted': 'auto-generated',
    'Content-Language': language,
    ...(unsubscribe === undefined
      ? {}
      : { 'List-Unsubscribe': `<${unsubscribe}>`, 'List-Unsubscribe-Post': 'List-Unsubscribe=One-Click' }),
  },
  disableFileAccess: true,
  disableUrlAccess: true,
});

/**
 * @param url `smtp://user:password@host:587?from=notices@town.example`, `smtps://…`, or `file:///directory`
 * @param publicUrl where people reach the service
 */
export function openMail(url: URL, publicUrl?: string): Mail {
  const from = url.searchParams.get('from') ?? DEFAULT_FROM;
  return url.protocol === 'file:'
    ? new MailDirectory(fileURLToPath(new URL(url.pathname, 'file://')), from)
    : new SmtpMail(url, from, findGreetingName(publicUrl));
}

/** The name for EHLO. Without one, nodemailer greets as `[127.0.0.1]` from a container, which some relays refuse. */
function findGreetingName(publicUrl: string | undefined): string | undefined {
  const host = publicUrl === undefined ? '' : new URL(publicUrl).hostname;
  return host.includes('.') && isIP(host) === 0 ? host : undefined;
}

const allowsSelfSigned = (url: URL): boolean => url.searchParams.get('certificate') === 'self-signed';

/** The options in a mail URL that are ignored. They are numbered from 1, because a name may be part of a password. */
export const unknownMailOptions = (url: URL): number[] =>
  [...url.searchParams.keys()].flatMap((name, index) =>
    name === 'from' || (name === 'certificate' && allowsSelfSigned(url)) ? [] : index + 1,
  );

/** Writes each letter to a file named after its id, which a mail program can open. Resending overwrites that file. */
class MailDirectory implements Mail {
  readonly kind = 'file';
  private readonly directory: string;
  private readonly from: string;

  constructor(directory: string, from: string) {
    this.directory = directory;
    this.from = from;
  }

  async send(letter: Letter): Promise<Delivery> {
    const { createTransport } = await loadNodemailer();
    const { message } = await createTransport({ streamTransport: true, buffer: true, newline: 'windows' }).sendMail(
      toNodemailerMessage(letter, this.from),
    );
    const file = join(this.directory, `${letter.id}.eml`);
    try {
      await mkdir(this.directory, { recursive: true, mode: 0o700 });
      await writeFile(`${file}.part`, message as Buffer, { mode: 0o600 });
      await rename(`${file}.part`, file);
    } catch (error) {
      throw new MailUnavailable(errorCodeOf(error) ?? 'the directory cannot be written');
    }
    return { outcome: 'sent' };
  }

  /**
   * Always false, so that every failure counts as an outage: if one file could not be written, no other can be either.
   */
  works(): Promise<boolean> {
    return Promise.resolve(false);
  }

  close(): void {}
}

interface SmtpFailure {
  readonly message: string;
  /** nodemailer's error code, such as EENVELOPE or ECONNECTION. */
  readonly code?: string;
  /** The server's status code, such as 550. */
  readonly responseCode?: number | false;
  readonly response?: string;
  /** The SMTP command that failed. */
  readonly command?: string;
}

/** SMTP commands whose failure concerns one letter, not the sender or the connection. */
const PER_LETTER_COMMANDS = new Set(['RCPT TO', 'DATA']);

class SmtpMail implements Mail {
  readonly kind = 'smtp';
  private readonly url: URL;
  private readonly from: string;
  private readonly name: string | undefined;
  private transport: ReturnType<SmtpMail['connect']> | undefined;
  private askingForUtf8: Promise<boolean> | undefined;

  constructor(url: URL, from: string, name: string | undefined) {
    this.url = url;
    this.from = from;
    this.name = name;
  }

  async send(letter: Letter): Promise<Delivery> {
    try {
      if ([letter.to, this.from].some(needsUtf8) && !(await this.offersUtf8()))
        return { outcome: 'deferred', cause: 'SMTPUTF8NotOffered' };
      await (await this.getTransport()).sendMail(toNodemailerMessage(letter, this.from));
      return { outcome: 'sent' };
    } catch (error) {
      return classifyFailure(error as SmtpFailure, this.from, letter.to);
    }
  }

  async works(): Promise<boolean> {
    const transport = await this.getTransport();
    return transport.verify().then(
      () => true,
      () => false,
    );
  }

  close(): void {
    void this.transport?.then((transport) => transport.close());
  }

  private getTransport(): ReturnType<SmtpMail['connect']> {
    return (this.transport ??= this.connect());
  }

  private async connect() {
    const { username, password } = this.url;
    const { createTransport } = await loadNodemailer();
    return createTransport({
      ...toConnectionOptions(this.url, this.name),
      pool: true,
      maxConnections: CONNECTIONS,
      ...(username === '' ? {} : { auth: { user: decodeURIComponent(username), pass: decodeURIComponent(password) } }),
    });
  }

  /**
   * Whether the server accepts non-ASCII addresses (SMTPUTF8). Letters that are sent at the same time share one check.
   */
  private offersUtf8(): Promise<boolean> {
    return (this.askingForUtf8 ??= fetchSmtpExtensions(this.url, this.name)
      .then((extensions) => /^250[ -]SMTPUTF8\b/im.test(extensions))
      .finally(() => (this.askingForUtf8 = undefined)));
  }
}

function toConnectionOptions(url: URL, name: string | undefined) {
  const { protocol, hostname, port, username } = url;
  const secure = protocol === 'smtps:';
  return {
    host: hostname.replace(/^\[|\]$/g, ''),
    port: port === '' ? (secure ? 465 : 587) : Number(port),
    secure,
    ...defined({ name }),
    // A password is never sent in the clear.
    requireTLS: !secure && username !== '',
    ...(allowsSelfSigned(url) ? { tls: { rejectUnauthorized: false } } : {}),
    connectionTimeout: CONNECT_TIMEOUT_MS,
    greetingTimeout: CONNECT_TIMEOUT_MS,
    dnsTimeout: CONNECT_TIMEOUT_MS,
    socketTimeout: SOCKET_TIMEOUT_MS,
  };
}

/**
 * Whether an address needs SMTPUTF8. Only the part before the @ matters, because a display name and a domain can be
 * encoded in ASCII.
 */
const needsUtf8 = (address: string): boolean =>
  /\P{ASCII}/u.test(address.slice(address.lastIndexOf('<') + 1, address.lastIndexOf('@')));

/**
 * Fetches the server's reply to EHLO, which lists its extensions. nodemailer's pool does not expose that reply, and
 * would send a UTF-8 address even to a server that does not support it.
 */
async function fetchSmtpExtensions(url: URL, name: string | undefined): Promise<string> {
  const { default: Connection } = await import('nodemailer/lib/smtp-connection');
  const connection = new Connection(toConnectionOptions(url, name));
  return new Promise((resolve, reject) => {
    connection.on('error', reject).on('end', () => reject(new Error('the server closed the connection')));
    connection.connect((error) => {
      if (error) return reject(error);
      resolve(connection.lastServerResponse || '');
      connection.quit();
    });
  });
}

/** nodemailer's error codes for a letter that it rejects without contacting the server. */
const UNUSABLE_LETTER_CODES = new Set(['EENVELOPE', 'EMESSAGE']);

/** Describes why a connection failed. Leaves out the server's message, which may contain an address. */
function describeOutage({ code, message, response, command }: SmtpFailure, status: string): string {
  if (code === 'EAUTH') return `the server refused the user name or password (${status})`;
  // If the host was left out, a part of the password may have been taken for it.
  if (code === 'EDNS' || message.includes('getaddrinfo')) return 'the name of the mail server cannot be resolved';
  if (response)
    return `the server answered ${command === undefined || command === 'CONN' ? 'the connection' : command} with ${status}`;
  if (/self.signed/.test(message))
    return 'the certificate is self-signed; for a local server, add certificate=self-signed to the mail URL';
  if (message.includes('wrong version number'))
    return 'this port does not begin with TLS; use smtp:// instead of smtps://';
  return message;
}

const ADDRESS = /[^\s<>"']+@[^\s<>"':;,]*[^\s<>"':;,.]/g;

/** @throws MailUnavailable if the failure does not concern this particular letter */
function classifyFailure(failure: SmtpFailure, from: string, to: string): Delivery {
  const { code = '', responseCode, response = '', command = '' } = failure;
  if (code === 'EENVELOPE' && failure.message.startsWith('Invalid sender'))
    throw new SenderRefused('from= in the mail URL is not one address; put a name with @ or ( in double quotes');
  if (!responseCode && UNUSABLE_LETTER_CODES.has(code)) return { outcome: 'deferred', cause: 'AddressNotUsable' };
  const enhanced = /^\d{3}[ -](\d\.\d{1,3}\.\d{1,3})\b/.exec(response)?.[1] ?? '';
  const cause = `${responseCode || 'no status'} ${enhanced}`.trim();
  if (responseCode && command === 'MAIL FROM')
    throw new SenderRefused(`the server refused the sender (${cause}); check from= in the mail URL`);
  if (!responseCode || !PER_LETTER_COMMANDS.has(command)) throw new MailUnavailable(describeOutage(failure, cause));
  // Postfix and Exim refuse a sender only at RCPT TO, some with a mailbox's code. They then name the sender alone.
  const named = new Set(response.toLowerCase().match(ADDRESS));
  const isNamed = (address: string): boolean => named.has(address.toLowerCase().match(ADDRESS)?.at(-1) ?? '');
  // A failure at DATA concerns the content (a spam filter, perhaps), so it never proves that the mailbox is gone.
  if (command === 'DATA' || (isNamed(from) && !isNamed(to))) return { outcome: 'deferred', cause, mayBeGeneral: true };
  // In doubt, the address stays in use.
  const maySaySender = /\bsender\b/i.test(response.replaceAll(ADDRESS, ''));
  return { outcome: responseCode >= 500 && provesNoMailbox(enhanced) && !maySaySender ? 'refused' : 'deferred', cause };
}
