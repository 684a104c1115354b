import { type ComponentType, Suspense } from "react";
import type { SlotProps } from "./feature";
import { features } from "./features";

function contentOf<Name extends keyof SlotProps>(name: Name, props: SlotProps[Name]) {
  return features.flatMap(({ slots = {} }, key) => {
    const content = slots[name];
    return content?.when(props) ? [{ key, Component: content.Component as ComponentType<SlotProps[Name]> }] : [];
  });
}

/** Whether any feature shows something in a slot. */
export function isFilled<Name extends keyof SlotProps>(name: Name, props: SlotProps[Name]): boolean {
  return contentOf(name, props).length > 0;
}

/** Renders what the features add to one place of a core page. */
export function Slot<Name extends keyof SlotProps>({ name, props }: { name: Name; props: SlotProps[Name] }) {
  return contentOf(name, props).map(({ key, Component }) => (
    <Suspense key={key}>
      <Component {...props} />
    </Suspense>
  ));
}
