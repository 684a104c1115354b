package notifyapi

import (
	"time"

	"gongzhi/internal/notify"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/server/rest"
)

// MessageView is an in-app message.
type MessageView struct {
	ID        string      `json:"id" doc:"the id by which the message is marked as read"`
	Kind      notify.Kind `json:"kind" doc:"the code of the occasion, such as opened (a new task), yellow (a deadline is close), red (it has passed) or escalated (a delay is reported)"`
	KindTitle string      `json:"kind_title" doc:"the Chinese name of the kind, such as 催办"`
	Case      string      `json:"case" doc:"the number of the case that the message is about, if any"`
	Task      string      `json:"task,omitempty" doc:"the id of the task that the message is about, if any"`
	Subject   string      `json:"subject" doc:"the subject line, in Chinese"`
	Text      string      `json:"text" doc:"the body of the message, as plain text"`
	At        time.Time   `json:"at" doc:"the case time of the message"`
	// Communities are those with an election due soon; the message has an action to start it.
	Communities []string   `json:"communities,omitempty" doc:"the codes of the communities whose terms end, in a reminder before that"`
	Contract    string     `json:"contract,omitempty" doc:"the id of the contract on services that the message is about"`
	Page        string     `json:"page,omitempty" doc:"the path in the console to which the message leads instead of the case"`
	Tasks       []string   `json:"tasks,omitempty" doc:"the ids of the tasks that the message lists"`
	Cases       []string   `json:"cases,omitempty" doc:"the numbers of the cases that the message lists"`
	Unread      bool       `json:"unread" doc:"whether the message has not been marked as read yet"`
	ReadAt      *time.Time `json:"read_at,omitempty" doc:"the time at which the message was marked as read"`

	Row *BellRowView `json:"row,omitempty" doc:"what the console's bell shows for the message and the earlier ones about its case; with by_case"`
}

// BellRowView is the short form of the messages about a case.
type BellRowView struct {
	Procedure procedure.Kind `json:"procedure,omitempty" doc:"the procedure of the case"`
	Heading   string         `json:"heading" doc:"the title of the case, or else the subject"`
	Notes     []string       `json:"notes,omitempty" doc:"the newest message and then the other unread ones, without the reader's name and the case's number and title"`
	Obsolete  bool           `json:"obsolete,omitempty" doc:"whether all that the newest message asks for has ended"`
	Lines     []BellLineView `json:"lines,omitempty" doc:"the entries of a digest that are still open"`
	More      int            `json:"more,omitempty" doc:"the number of entries that a digest does not list"`
}

// BellLineView is an entry of a digest.
type BellLineView struct {
	Case  string `json:"case,omitempty" doc:"the number of the case"`
	Page  string `json:"page,omitempty" doc:"the path in the console to which the entry leads instead of the case"`
	Title string `json:"title" doc:"the title of the case, or what is wrong"`
	Note  string `json:"note" doc:"the step, its deadline and who is awaited, in Chinese"`
}

// DeliveryView is one delivery of a message about a case: its recipient, channel and status.
type DeliveryView struct {
	ID           string         `json:"id"`
	Kind         notify.Kind    `json:"kind"`
	KindTitle    string         `json:"kind_title"`
	Channel      notify.Channel `json:"channel" enum:"inapp,mail,webhook,sms,workplace"`
	ChannelTitle string         `json:"channel_title"`
	User         string         `json:"user"`
	Name         string         `json:"name"`
	For          string         `json:"for,omitempty" doc:"the name of the person whose post is looked after (代理)"`
	Task         string         `json:"task,omitempty"`
	Subject      string         `json:"subject"`
	State        notify.State   `json:"state" enum:"queued,sending,sent,failed,read,dropped"`
	At           time.Time      `json:"at"`
	Held         *time.Time     `json:"held,omitempty" doc:"the end of the quiet hours, before which the message is not sent"`
	Attempts     int            `json:"attempts"`
	Next         *time.Time     `json:"next,omitempty" doc:"the machine time of the next attempt"`
	Reason       string         `json:"reason,omitempty" doc:"the reason why the last attempt failed, or why it is not sent any more"`
	SentAt       *time.Time     `json:"sent_at,omitempty"`
	ReadAt       *time.Time     `json:"read_at,omitempty" doc:"the time at which the message was read; in-app only"`
}

// ChannelView is an external delivery channel.
type ChannelView struct {
	Channel notify.Channel `json:"channel" enum:"mail,webhook,sms,workplace"`
	Title   string         `json:"title"`
	Ready   bool           `json:"ready"`
	Why     string         `json:"why,omitempty" doc:"the reason why the channel is not ready, such as 邮件渠道未配置"`
}

// ChoiceView is a user's notification preferences. In-app messages are always on.
type ChoiceView struct {
	Available []ChannelView    `json:"available"`
	Channels  []notify.Channel `json:"channels" enum:"mail,webhook,sms,workplace"`
	Address   string           `json:"address" doc:"the user's mail address"`
	Phone     string           `json:"phone"`
	URL       string           `json:"url" doc:"the URL of the webhook"`
	Form      notify.Form      `json:"form" enum:"plain,wecom,dingtalk,feishu,"`
	HasSecret bool             `json:"has_secret" doc:"whether a secret is kept; it is never shown"`
	Lost      bool             `json:"lost,omitempty" doc:"whether the address and the secret of the webhook cannot be read any more"`
	Refusal   string           `json:"refusal,omitempty" doc:"the reason why the webhook refused the last message"`
	Quiet     bool             `json:"quiet"`
	From      string           `json:"from" doc:"the start of the quiet hours, such as 21:00"`
	To        string           `json:"to" doc:"the end of the quiet hours, such as 08:00"`
	Digest    bool             `json:"digest" doc:"whether early reminders leave the platform only in the daily digest at 08:30"`

	Follow    bool           `json:"follow" doc:"whether the channels that the district has set for each kind are used too"`
	Contact   record.Contact `json:"contact" doc:"the contact details that administrators have entered; used where address or phone is empty"`
	Routes    []RouteView    `json:"routes" doc:"the channels that the district has set for each kind of message"`
	Unreached string         `json:"unreached,omitempty" doc:"the reason why no external channel tells of a new task"`
	rest.Revised
}

// ChoiceInput replaces a user's notification preferences. An omitted secret is kept.
type ChoiceInput struct {
	Channels []notify.Channel `json:"channels" maxItems:"4" enum:"mail,webhook,sms,workplace"`
	Follow   bool             `json:"follow,omitempty" doc:"whether to also use the channels that the district has set for each kind"`
	Address  string           `json:"address,omitempty" maxLength:"254"`
	Phone    string           `json:"phone,omitempty" maxLength:"40"`
	URL      string           `json:"url,omitempty" maxLength:"1000"`
	Form     notify.Form      `json:"form,omitempty" enum:"plain,wecom,dingtalk,feishu"`
	Secret   *string          `json:"secret,omitempty" maxLength:"256"`
	Quiet    bool             `json:"quiet"`
	From     string           `json:"from" maxLength:"5"`
	To       string           `json:"to" maxLength:"5"`
	Digest   bool             `json:"digest"`
	rest.Revised
}

// RobotTrial is the result of a test message to the user's webhook.
type RobotTrial struct {
	Sent   bool   `json:"sent" doc:"whether the webhook took the message"`
	Reason string `json:"reason,omitempty" doc:"the reason why the webhook did not take the message, with the vendor's own words"`
}

// TemplateView is the template of a kind of message.
type TemplateView struct {
	Kind    notify.Kind   `json:"kind"`
	Title   string        `json:"title"`
	Subject string        `json:"subject"`
	Text    string        `json:"text"`
	Changed bool          `json:"changed" doc:"whether the words differ from those that the program brings"`
	By      string        `json:"by,omitempty" doc:"the person who changed the template last, or put it back"`
	ByName  string        `json:"by_name,omitempty"`
	At      *time.Time    `json:"at,omitempty"`
	Default TemplateWords `json:"default"`
	rest.Revised
}

// TemplateWords is the built-in text of a template.
type TemplateWords struct {
	Subject string `json:"subject"`
	Text    string `json:"text"`
}

// TemplateList is all templates and the fields that they may use.
type TemplateList struct {
	Items  []TemplateView     `json:"items"`
	Fields []notify.FieldName `json:"fields"`
}

// TemplateInput is a new text for a template. Saving the built-in text resets it.
type TemplateInput struct {
	Subject string `json:"subject" minLength:"1" maxLength:"4000"`
	Text    string `json:"text" minLength:"1" maxLength:"4000" text:"lines"`
	rest.Revised
}

// TemplatePreview is a template rendered with sample data: typical, minimal, and with markup in names.
type TemplatePreview struct {
	Samples []TemplateSample `json:"samples"`
}

// TemplateSample is one sample, rendered for each channel.
type TemplateSample struct {
	Subject  string `json:"subject"`
	Text     string `json:"text"`
	HTML     string `json:"html" doc:"the HTML of a mail"`
	Markdown string `json:"markdown" doc:"the Markdown of a robot's message"`
	SMS      string `json:"sms"`
}

// NotifyHealth is the status of the channels and the delivery backlog.
type NotifyHealth struct {
	Channels []ChannelView `json:"channels"`
	notify.Backlog
}

type messagesInput struct {
	rest.Paging
	Unread bool `query:"unread" doc:"whether to list only unread messages"`
	ByCase bool `query:"by_case" doc:"whether to list only the newest message of each case and the newest digests. One is then unread if any message about its case is, other than that of a new task"`
}

// ReadThrough names the newest message that was seen.
type ReadThrough struct {
	Through string `json:"through" minLength:"1" maxLength:"80" doc:"the id of the newest message on the screen: what came in later stays unread"`
	Case    string `json:"case,omitempty" maxLength:"64" doc:"the number of the only case whose messages are marked"`
}

type deliveriesInput struct {
	rest.CasePath
	rest.Paging
	Newest bool `query:"newest" doc:"whether the newest deliveries come first, instead of the oldest"`
}

type deliveryPath struct {
	rest.CasePath
	ID string `path:"id" maxLength:"80"`
}

// MessageKindPath names a kind of message.
type MessageKindPath struct {
	Kind notify.Kind `path:"kind"`
}

type messageTemplateInput struct {
	MessageKindPath
	Body TemplateInput
}
