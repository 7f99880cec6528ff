import { choose, language, LANGUAGES, t } from '../words';

interface Props {
  /** Asked first. False: the language stays. */
  may?: () => boolean;
  /** Runs before the page is loaded anew. If it fails, the language stays. */
  before: (code: string) => Promise<unknown>;
  onError?: (error: Error) => void;
}

const option = (code: string) => (
  <option key={code} value={code} lang={code}>
    {LANGUAGES[code]}
  </option>
);

export function LanguageChoice({ may = () => true, before, onError }: Props) {
  const change = async (select: HTMLSelectElement) => {
    const code = select.value;
    if (!may()) return void (select.value = language);
    try {
      await before(code);
      choose(code);
    } catch (error) {
      select.value = language;
      onError?.(error as Error);
    }
  };
  return (
    <select aria-label={t('language')} value={language} onChange={(event) => change(event.currentTarget)}>
      {option('en')}
      <optgroup label={t('language.model_written')}>
        {Object.keys(LANGUAGES)
          .filter((code) => code !== 'en')
          .map(option)}
      </optgroup>
    </select>
  );
}
