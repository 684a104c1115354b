import { AutoComplete } from "antd";
import { useState } from "react";
import type { Attachment, Poll } from "../../api/types";
import { Field } from "../../components/Field";
import { Uploads } from "../../components/Uploads";
import { type Choice, personChoice, usePeople } from "../../components/usePeople";
import { choiceLabels, groupedCode } from "../../lib/votes";
import { enterDoor } from "./api";
import { EntryForm } from "./EntryForm";

/** The form for a door-to-door ballot: a photo of the signed sheet and a witness, who is kept between entries and confirms each. */
export function DoorForm({ poll, told }: { poll: Poll; told: string }) {
  const [witness, setWitness] = useState("");
  const [photos, setPhotos] = useState<Attachment[]>([]);
  const [busy, setBusy] = useState(false);
  const { people, search, field } = usePeople();
  return (
    <EntryForm
      poll={poll}
      name="door"
      title="入户表决"
      hint="两人上门，拍下签名的表决票，当场录入。见证人用自己的账号在「录入纸质票」再录一遍，才计票。"
      action="录入，等见证人确认"
      missing={[photos.length === 0 && "签名表决票的照片", !witness.trim() && "见证人"].filter((m) => m !== false)}
      busy={busy}
      send={(entry, header) =>
        enterDoor(
          poll.number,
          { ...entry, files: [...photos.map((f) => f.id), ...entry.files], witness: witness.trim() },
          header,
        )
      }
      done={({ voter, choice }, { tracker }) => {
        setPhotos([]);
        const what = `${voter} 号（${choiceLabels[choice]}）`;
        return {
          text: tracker ? `${what}已计票，回执 ${groupedCode(tracker)}` : `${what}已录入，等${witness.trim()}确认后计票`,
          good: true,
        };
      }}
    >
      <p>选择以前，请告诉本人：{told}</p>
      <Field label="见证人">
        {(id) => (
          <AutoComplete<string, Choice>
            {...field}
            id={id}
            value={witness}
            onChange={setWitness}
            options={people.map((p) => personChoice(p, p.name))}
            showSearch={{ filterOption: false, onSearch: search }}
            style={{ width: "100%" }}
          />
        )}
      </Field>
      <div>
        <p id="door-photo">签名表决票的照片</p>
        <Uploads value={photos} onChange={setPhotos} onBusy={setBusy} labelledBy="door-photo" />
      </div>
    </EntryForm>
  );
}
