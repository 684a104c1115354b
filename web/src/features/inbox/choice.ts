import type { NotifyChoice, NotifyChoiceInput } from "../../api/types";

// The logic of the form in which a user chooses how to be notified: by workplace app (WeCom or DingTalk), mail, SMS or
// a chat bot's webhook. The user either picks channels or follows the district's defaults (`follow`).

type Channel = NotifyChoice["channels"][number];

/** The values of the form. If `secret` is absent, the server keeps the webhook's stored secret. */
export type ChoiceForm = Pick<
  NotifyChoice,
  "channels" | "address" | "phone" | "url" | "form" | "quiet" | "from" | "to" | "digest" | "follow"
> & { secret?: string };

export function formOf(c: NotifyChoice): ChoiceForm {
  const { channels, address, phone, url, form, quiet, from, to, digest, follow } = c;
  return { channels, address, phone, url, form, quiet, from, to, digest, follow };
}

/** Switches a channel on or off, and returns the enabled channels sorted by `order`. */
export function withChannel(channels: Channel[], channel: Channel, on: boolean, order: Channel[]): Channel[] {
  return order.filter((c) => (c === channel ? on : channels.includes(c)));
}

/** Returns the channels that the server has set up and for which the user has an address. */
export function usable({ available, contact }: NotifyChoice, f: ChoiceForm): Channel[] {
  const address = {
    workplace: contact.workplace,
    mail: f.address || contact.mail,
    sms: f.phone || contact.phone,
    webhook: "",
  };
  return available.filter((c) => c.ready && address[c.channel].trim()).map((c) => c.channel);
}

/**
 * Switches between the district's defaults and the user's own channels. The own channels start as all usable ones
 * except SMS, which costs money. The webhook stays as it is.
 */
export function withFollow(
  choice: NotifyChoice,
  f: ChoiceForm,
  follow: boolean,
): Pick<ChoiceForm, "follow" | "channels"> {
  const own = follow ? [] : usable(choice, f).filter((c) => c !== "sms");
  return { follow, channels: [...own, ...f.channels.filter((c) => c === "webhook")] };
}

/** The kinds of notification that go over the same channels. */
interface Ways {
  ways: string;
  hasSms: boolean;
  kinds: string[];
}

/**
 * Groups the kinds of notification by the channels over which the district's defaults send them to this user. The
 * server does the same in notify.Choice.Ways.
 */
export function districtWays(choice: NotifyChoice, f: ChoiceForm): Ways[] {
  const can = usable(choice, f);
  const groups = new Map<string, Ways>();
  for (const route of choice.routes) {
    const ways: string[] = [];
    let hasSms = false;
    for (const { channel, title } of choice.available) {
      const sms = route.sms === "always" || (route.sms === "fallback" && ways.length === 0);
      const routed = { workplace: route.workplace, mail: route.mail, sms, webhook: false }[channel];
      if (f.channels.includes(channel) || (routed && can.includes(channel))) {
        ways.push(title);
        hasSms ||= channel === "sms";
      }
    }
    const key = ways.join("、");
    groups.set(key, { ways: key, hasSms, kinds: [...(groups.get(key)?.kinds ?? []), route.title] });
  }
  return [...groups.values()];
}

/** Converts the form to the request body. Empty fields are left out, and the secret is sent only if one was typed. */
export function inputOf(f: ChoiceForm): NotifyChoiceInput {
  const { channels, quiet, from, to, digest } = f;
  const input: NotifyChoiceInput = { channels, quiet, from, to, digest };
  if (f.follow) {
    input.follow = true;
  }
  if (f.address.trim()) {
    input.address = f.address.trim();
  }
  if (f.phone.trim()) {
    input.phone = f.phone.trim();
  }
  if (f.url.trim()) {
    input.url = f.url.trim();
  }
  if (f.form) {
    input.form = f.form;
  }
  if (f.secret !== undefined) {
    input.secret = f.secret;
  }
  return input;
}

/** What is missing for the channels that are on, as sentences. */
export function missingInChoice(f: ChoiceForm, contact?: NotifyChoice["contact"]): string[] {
  const missing: string[] = [];
  if (f.channels.includes("mail") && !f.address.trim() && !contact?.mail) {
    missing.push("请填写邮箱");
  }
  if (f.channels.includes("webhook") && !f.url.trim()) {
    missing.push("请填写机器人地址");
  }
  if (f.channels.includes("webhook") && !f.form) {
    missing.push("请选择机器人类型");
  }
  if (f.channels.includes("sms") && !f.phone.trim() && !contact?.phone) {
    missing.push("请填写手机号");
  }
  if (f.quiet && (!f.from || !f.to)) {
    missing.push("请选择免打扰的起止时间");
  }
  return missing;
}
