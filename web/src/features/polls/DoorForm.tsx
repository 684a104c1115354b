import { type Ref, useState } from "react";
import type { DoorView } from "../../api/types";
import { ChoiceField } from "../../components/ChoiceField";
import { choiceLabels, groupedCode } from "../../lib/votes";
import { enterDoor } from "./api";
import { EntryForm, type EntryFormHandle } from "./EntryForm";

/** The form for a door-to-door ballot: a photo of the signed sheet and a witness, who is kept between entries and confirms each. */
export function DoorForm({ door, ref }: { door: DoorView; ref?: Ref<EntryFormHandle> }) {
  const [witness, setWitness] = useState<string>();
  const options = door.witnesses.map((w) => ({
    value: w.user,
    label: door.witnesses.some((o) => o !== w && o.name === w.name) ? `${w.name}（${w.user}）` : w.name,
  }));
  return (
    <EntryForm
      ref={ref}
      poll={door}
      name="door"
      title="入户收票"
      hint="须两人上门，拍摄已签名的表决票并当场录入。见证人收到消息后使用本人账号复录，复录后方可计票。"
      action="提交见证人确认"
      needsPhoto
      missing={witness ? [] : ["见证人"]}
      send={(entry, header) => enterDoor(door.number, { ...entry, witness_user: witness ?? "" }, header)}
      done={({ voter, choice }, { tracker, sheet }) => {
        const what = `${voter} 号（${choiceLabels[choice]}）`;
        return {
          text: tracker
            ? `${what}已计票，回执 ${groupedCode(tracker)}`
            : `${what}已录入，待${sheet.witness ?? "见证人"}确认后计票`,
          good: true,
        };
      }}
    >
      <p>请在表决人投票前告知：{door.told}</p>
      <ChoiceField
        label="见证人"
        value={witness ?? null}
        onChange={setWitness}
        options={options}
        virtual={false}
        showSearch={{ optionFilterProp: "label" }}
        notFoundContent="未找到该人员。请组织者将其指定为入户人员"
        style={{ width: "100%" }}
      />
    </EntryForm>
  );
}
