import { useCountryOf } from './attributes';

/** An agency by its name, and the country in which it is. */
export function Office({ id, name }: { id: string; name: string }) {
  const country = useCountryOf(id);
  return (
    <>
      <bdi>{name}</bdi> {country && `· ${country}`}
    </>
  );
}
