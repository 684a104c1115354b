import { expect, it } from "vitest";
import type { NotifyChoice } from "../../api/types";
import { type ChoiceForm, districtWays, inputOf, missingInChoice, withChannel, withFollow } from "./choice";

const form: ChoiceForm = {
  channels: [],
  address: "",
  phone: "",
  url: "",
  form: "",
  quiet: false,
  from: "21:00",
  to: "08:00",
  digest: false,
  follow: false,
};

it("keeps channels in the order in which they are offered", () => {
  expect(withChannel(["sms"], "mail", true, ["mail", "webhook", "sms"])).toEqual(["mail", "sms"]);
  expect(withChannel(["mail", "sms"], "sms", false, ["mail", "webhook", "sms"])).toEqual(["mail"]);
});

it("leaves out what is empty, and a secret that was not typed", () => {
  expect(inputOf(form)).toEqual({ channels: [], quiet: false, from: "21:00", to: "08:00", digest: false });
  expect(inputOf({ ...form, address: " a@example.cn ", secret: "s" })).toMatchObject({
    address: "a@example.cn",
    secret: "s",
  });
});

it("says what following the district means for this person", () => {
  const choice = {
    available: [
      { channel: "workplace", title: "企业微信或钉钉", ready: false },
      { channel: "mail", title: "邮件", ready: true },
      { channel: "sms", title: "短信", ready: true },
    ],
    contact: { phone: "13800000000", mail: "", workplace: "li" },
    routes: [
      { title: "新待办", workplace: true, mail: true, sms: "fallback" },
      { title: "抄送", workplace: true, mail: true, sms: "never" },
    ],
  } as NotifyChoice;
  expect(districtWays(choice, form)).toEqual([
    { ways: "短信", hasSms: true, kinds: ["新待办"] },
    { ways: "", hasSms: false, kinds: ["抄送"] },
  ]);
  const mailed = { ...form, address: "li@example.cn" };
  expect(districtWays(choice, mailed)).toEqual([{ ways: "邮件", hasSms: false, kinds: ["新待办", "抄送"] }]);
  expect(withFollow(choice, mailed, false).channels).toEqual(["mail"]);
  expect(withFollow(choice, { ...mailed, channels: ["mail", "webhook"] }, true).channels).toEqual(["webhook"]);
  expect(missingInChoice({ ...form, channels: ["sms"] }, choice.contact)).toEqual([]);
});

it("wants an address for each channel that is on", () => {
  expect(missingInChoice(form)).toEqual([]);
  expect(missingInChoice({ ...form, channels: ["mail", "webhook", "sms"] })).toHaveLength(4);
  expect(missingInChoice({ ...form, channels: ["mail"], address: "a@example.cn" })).toEqual([]);
  expect(missingInChoice({ ...form, quiet: true, to: "" })).toEqual(["请选择免打扰的起止时间"]);
});
