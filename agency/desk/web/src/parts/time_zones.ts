// The time zones that an auditor can choose.
import { locale } from '../words';

// Browsers still list these former names. Newer releases of Debian and Ubuntu install only the present ones.
const RENAMED: Record<string, string> = {
  'Africa/Asmera': 'Africa/Asmara',
  'America/Buenos_Aires': 'America/Argentina/Buenos_Aires',
  'America/Catamarca': 'America/Argentina/Catamarca',
  'America/Coral_Harbour': 'America/Atikokan',
  'America/Cordoba': 'America/Argentina/Cordoba',
  'America/Godthab': 'America/Nuuk',
  'America/Indianapolis': 'America/Indiana/Indianapolis',
  'America/Jujuy': 'America/Argentina/Jujuy',
  'America/Louisville': 'America/Kentucky/Louisville',
  'America/Mendoza': 'America/Argentina/Mendoza',
  'Asia/Calcutta': 'Asia/Kolkata',
  'Asia/Katmandu': 'Asia/Kathmandu',
  'Asia/Rangoon': 'Asia/Yangon',
  'Asia/Saigon': 'Asia/Ho_Chi_Minh',
  'Atlantic/Faeroe': 'Atlantic/Faroe',
  'Europe/Kiev': 'Europe/Kyiv',
  'Pacific/Enderbury': 'Pacific/Kanton',
  'Pacific/Ponape': 'Pacific/Pohnpei',
  'Pacific/Truk': 'Pacific/Chuuk',
};

const presentName = (name: string) => RENAMED[name] ?? name;

export const OWN_ZONE = presentName(Intl.DateTimeFormat().resolvedOptions().timeZone);
export const ZONES = [...new Set([OWN_ZONE, 'UTC', ...(Intl.supportedValuesOf?.('timeZone') ?? []).map(presentName).sort()])];

/** Returns a time of the program, such as "2026-12-23 18:50:40 UTC", as the zone's clocks showed it. */
export const timeIn = (timeZone: string, text: string) =>
  new Intl.DateTimeFormat(locale, { dateStyle: 'long', timeStyle: 'long', timeZone }).format(new Date(text.replace(' UTC', 'Z').replace(' ', 'T')));
