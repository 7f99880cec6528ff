// The desk's menu: a column beside the page, and on a narrow screen a list behind a button.
import { type Key, t } from '../words';

const GROUPS = ['work', 'checks', 'settings'] as const;
const CHECKS = ['check', 'wallet', 'paper', 'lookup', 'list', 'show'];
const SETTINGS = ['letterhead', 'permissions', 'passphrase', 'health'];
const groupOf = (name: string) => (CHECKS.includes(name) ? 'checks' : SETTINGS.includes(name) ? 'settings' : 'work');

export const titleOf = (name: string) => t(`menu.${name}` as Key);

export function MenuButton({ open, onToggle }: { open: boolean; onToggle: () => void }) {
  return (
    <button type="button" class="menu-button" aria-expanded={open} aria-controls="menu" onClick={onToggle}>
      {t('menu.open')}
    </button>
  );
}

interface Props {
  names: string[];
  current: string;
  /** How much waits on each page. */
  counts: Record<string, string>;
  open: boolean;
  onChosen: () => void;
}

export function Menu({ names, current, counts, open, onChosen }: Props) {
  const groups = GROUPS.filter((group) => names.some((name) => groupOf(name) === group));
  return (
    <nav id="menu" class={open ? 'menu open' : 'menu'} aria-label={t('menu')}>
      {groups.map((group) => (
        <div key={group}>
          {groups.length > 1 && <p>{t(`menu.group.${group}`)}</p>}
          {names
            .filter((name) => groupOf(name) === group)
            .map((name) => (
              <a key={name} href={'#' + name} aria-current={name === current ? 'page' : undefined} onClick={onChosen}>
                {titleOf(name)} {counts[name] && <bdi class="count">{counts[name]}</bdi>}
              </a>
            ))}
        </div>
      ))}
    </nav>
  );
}
