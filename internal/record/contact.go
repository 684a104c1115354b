package record

import (
	"regexp"
	"strings"

	"golang.org/x/text/width"
)

// Contact is where the holder of an account is reached outside the console. Administrators keep it.
type Contact struct {
	Phone     string `json:"phone" doc:"a mobile number of 11 digits"`
	Mail      string `json:"mail"`
	Workplace string `json:"workplace" doc:"the user id in 企业微信 or 钉钉; it can sign in as this account"`
	// OfficePhone is shown to those who watch for stuck cases. The other fields are not.
	OfficePhone string `json:"office_phone,omitempty" doc:"a landline or an extension"`
	// Unknown means that the messenger (WeCom or DingTalk) has refused the last message to the account Workplace.
	Unknown bool `json:"-"`
}

// ContactChange is a partial update of a Contact. Nil fields are not written.
type ContactChange struct{ Phone, Mail, Workplace, OfficePhone *string }

// Change returns a ContactChange that writes the contact's non-empty fields.
func (c Contact) Change() ContactChange {
	given := func(text string) *string {
		if text == "" {
			return nil
		}
		return &text
	}
	return ContactChange{
		Phone:       given(c.Phone),
		Mail:        given(c.Mail),
		Workplace:   given(c.Workplace),
		OfficePhone: given(c.OfficePhone),
	}
}

// mobile matches a mainland mobile number with an optional country code, and the marks that people put
// between its digits.
var mobile = regexp.MustCompile(`^(?:\(?(?:\+|00) ?86\)?|86)?[ .-]*(1[3-9](?:[ .-]*[0-9]){9})(?:$|[^0-9])`)

var dashes = strings.NewReplacer("‐", "-", "‑", "-", "–", "-", "—", "-", "−", "-", "\u00a0", " ", "\u3000", " ")

// Mobiles returns the different mobile numbers in a text, each as 11 digits. Landlines and other digits are skipped.
func Mobiles(text string) []string {
	text = width.Fold.String(dashes.Replace(text))
	digit := func(i int) bool { return i >= 0 && text[i] >= '0' && text[i] <= '9' }
	var found []string
	for i := 0; i < len(text); i++ {
		m := mobile.FindStringSubmatchIndex(text[i:])
		if m == nil || digit(i-1) {
			continue
		}
		number := strings.NewReplacer(" ", "", ".", "", "-", "").Replace(text[i+m[2] : i+m[3]])
		found = AppendOnce(found, number)
		i += m[3] - 1
	}
	return found
}

// ParseMobile returns the 11 digits of a text that is one mobile number and nothing else.
func ParseMobile(text string) (string, bool) {
	text = strings.TrimSpace(width.Fold.String(dashes.Replace(text)))
	if m := mobile.FindStringSubmatchIndex(text); m == nil || m[3] != len(text) {
		return "", false
	}
	return Mobiles(text)[0], true
}

// officePhone matches landlines and extensions as offices write them: 0571-8500 1234 转 801.
var officePhone = regexp.MustCompile(`^(?:内线|分机)?[ (+]*[0-9]{2}[0-9 ()/,;、转分机内线-]{1,34}$`)

// OfficePhoneRule says in Chinese what ParseOfficePhone accepts.
const OfficePhoneRule = "办公电话应为座机或分机号码，格式如 0571-85001234 转 801；手机号请填在「手机」"

// ParseOfficePhone trims an office's number, converts it to half width, and reports whether it is valid. A mobile
// number is not, because it would be stored unencrypted and shown to more people than its owner expects.
func ParseOfficePhone(text string) (string, bool) {
	text = strings.Join(strings.Fields(width.Fold.String(dashes.Replace(text))), " ")
	return text, officePhone.MatchString(text) && len(Mobiles(text)) == 0
}

// mailAddress matches an address in ASCII whose domain has a dot, and namedAddress one as mail programs copy it: 林杏
// <lin@example.cn>.
var (
	mailAddress  = regexp.MustCompile(`^([\w%+&'=#-]+(?:\.[\w%+&'=#-]+)*)@([A-Za-z0-9-]+(?:\.[A-Za-z0-9-]+)+)$`)
	namedAddress = regexp.MustCompile(`^[^<>@]*<([^<>]*)>$`)
)

// ParseMail extracts a mail address from a text, with its domain in lower case, and reports whether the text is one.
func ParseMail(text string) (string, bool) {
	text = strings.TrimPrefix(strings.TrimSpace(width.Fold.String(strings.ReplaceAll(text, "。", "."))), "mailto:")
	m := mailAddress.FindStringSubmatch(namedAddress.ReplaceAllString(text, "$1"))
	if m == nil || len(m[0]) > 254 {
		return "", false
	}
	return m[1] + "@" + strings.ToLower(m[2]), true
}

// workplaceAccount matches the user ids of 企业微信 and 钉钉. Both use other marks to separate recipients, and 企业微信
// reads @all as everybody.
var workplaceAccount = regexp.MustCompile(`^[A-Za-z0-9][A-Za-z0-9_@.-]{0,63}$`)

// WorkplaceRule says in Chinese what ParseWorkplace accepts.
const WorkplaceRule = "应为通讯录中的账号（UserID），而非姓名或昵称；仅限字母、数字和 _ - @ .，最多 64 个字符"

// ParseWorkplace trims a user id of 企业微信 or 钉钉, converts it to half width, and reports whether it is valid.
func ParseWorkplace(text string) (string, bool) {
	text = strings.TrimSpace(width.Fold.String(text))
	return text, workplaceAccount.MatchString(text)
}

// Masked returns a copy with the middle of the phone number and of the mail address hidden, for permanent records.
// Workplace and OfficePhone are not masked.
func (c Contact) Masked() Contact {
	if len(c.Phone) > 7 {
		c.Phone = c.Phone[:3] + "****" + c.Phone[len(c.Phone)-4:]
	}
	if at := strings.IndexByte(c.Mail, '@'); at > 0 {
		c.Mail = c.Mail[:1] + "***" + c.Mail[at:]
	}
	return c
}
