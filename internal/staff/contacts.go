package staff

import (
	"cmp"
	"strings"

	"gongzhi/internal/record"
	"gongzhi/internal/spreadsheet"
)

// This file reads each person's contact details from an imported staff table: the mobile and office numbers, the mail
// address and the "workplace account", which is an account in the messenger WeCom (企业微信) or DingTalk (钉钉).

// The headings of the columns of a person's contact.
const (
	HeadPhone       = "手机"
	HeadOfficePhone = "办公电话"
	HeadMail        = "邮箱"
	HeadWorkplace   = "企业微信或钉钉账号"
)

// mention is the first row that gives a value.
type mention struct {
	value string
	row   *spreadsheet.Row
}

type personColumn struct {
	login  string
	column int
}

func hasContact(row *spreadsheet.Row) bool {
	return row.Text(personPhone)+row.Text(personMail)+row.Text(personWorkplace)+row.Text(personOfficePhone) != ""
}

// readContact adds to the report the row's changes to u's phone, mail and workplace account, or only a note if u has a
// post outside Known.Area. Empty cells change nothing. A bad phone or mail gets a note; a bad workplace account (used
// to sign in) rejects the row.
func (r *reader) readContact(row *spreadsheet.Row, u record.User) {
	old, change := r.known.Contacts[u.ID], r.Contacts[u.ID]
	phone := r.checkConsistent(row, u, personPhone, r.readPhone(row))
	if phone != old.Phone {
		change.Phone = cmp.Or(change.Phone, phone)
	}

	if first, seen := r.phones[phone]; !seen {
		r.phones[phone] = u
	} else if phone != "" && first.ID != u.ID {
		r.table.Note(row.Sheet, row.Number, "%s与%s的手机号相同，两人的提醒均将发至该号码，且该号码无法用于登录，请核对",
			u.Name, first.Name)
	}

	if mail := r.checkConsistent(row, u, personMail, r.readMail(row)); mail != old.Mail {
		change.Mail = cmp.Or(change.Mail, mail)
	}
	account := r.checkConsistent(row, u, personWorkplace, r.readWorkplace(row, u))
	if !strings.EqualFold(account, old.Workplace) {
		change.Workplace = cmp.Or(change.Workplace, account)
	}

	if office := r.readOfficePhone(row, u); office != old.OfficePhone {
		change.OfficePhone = cmp.Or(change.OfficePhone, office)
	}

	if change == (record.Contact{}) {
		return
	}

	for _, p := range u.Posts {
		if (p.To == "" || p.To >= r.known.Today) && !strings.HasPrefix(r.known.Units[p.Unit].Path, r.known.Area) {
			r.table.Note(row.Sheet, row.Number, "%s在%s也有岗位，联系方式须由市级系统管理员修改；本行的联系方式未读取",
				u.Name, p.UnitName)
			return
		}
	}

	if r.Contacts == nil {
		r.Contacts = map[string]record.Contact{}
	}
	r.Contacts[u.ID] = change
}

// checkConsistent remembers and returns value, u's entry in a contact column. It rejects the cell if an earlier row
// gave u another value.
func (r *reader) checkConsistent(row *spreadsheet.Row, u record.User, column int, value string) string {
	first, seen := r.mentions[personColumn{u.ID, column}]
	switch {
	case value == "":
	case !seen:
		r.mentions[personColumn{u.ID, column}] = mention{value, row}
	case !strings.EqualFold(first.value, value):
		row.Reject(column, "与%s为%s填写的内容不一致，每人限填一个", first.row.At(), u.Name)
	default:
		return first.value
	}
	return value
}

// readPhone returns the row's first mobile number, or "". An invalid cell gets a note and does not reject the row.
func (r *reader) readPhone(row *spreadsheet.Row) string {
	text := row.Text(personPhone)
	numbers := record.Mobiles(text)
	switch {
	case text == "":
		return ""
	case len(numbers) == 0:
		r.table.Note(row.Sheet, row.Number, "“%s”不是 11 位手机号，无法接收短信；该单元格未读取", spreadsheet.Shorten(text))
		return ""
	case len(numbers) > 1:
		r.table.Note(row.Sheet, row.Number, "填有 %d 个手机号，短信将发至第一个 %s", len(numbers), numbers[0])
	}
	return numbers[0]
}

// readOfficePhone returns the first office number that the table gives u, or "". His rows may differ, since somebody
// with two posts has two offices. An invalid cell gets a note and does not reject the row.
func (r *reader) readOfficePhone(row *spreadsheet.Row, u record.User) string {
	key := personColumn{u.ID, personOfficePhone}
	number, ok := record.ParseOfficePhone(row.Text(personOfficePhone))
	switch {
	case number == "" || r.mentions[key].value != "":
	case ok:
		r.mentions[key] = mention{number, row}
	default:
		r.table.Note(row.Sheet, row.Number, "“%s”未导入：%s", spreadsheet.Shorten(number), record.OfficePhoneRule)
	}
	return r.mentions[key].value
}

// readMail returns the row's first mail address, or "". An invalid cell gets a note and does not reject the row.
func (r *reader) readMail(row *spreadsheet.Row) string {
	text := row.Text(personMail)
	if address, ok := record.ParseMail(text); ok || text == "" {
		return address
	}
	parts := strings.FieldsFunc(text, func(c rune) bool { return strings.ContainsRune(";,；，、/ ", c) })
	if len(parts) > 1 && strings.Count(text, "@") == len(parts) {
		if address, ok := record.ParseMail(parts[0]); ok {
			r.table.Note(row.Sheet, row.Number, "填有 %d 个邮箱，邮件将发至第一个 %s", len(parts), address)
			return address
		}
	}
	r.table.Note(row.Sheet, row.Number, "“%s”不是邮件地址；该单元格未读取", spreadsheet.Shorten(text))
	return ""
}

// readWorkplace returns the row's 企业微信 or 钉钉 account, and reserves it for u. It rejects an account that is
// invalid or belongs to another user, and then returns "".
func (r *reader) readWorkplace(row *spreadsheet.Row, u record.User) string {
	account, ok := record.ParseWorkplace(row.Text(personWorkplace))
	other := r.workplaces[strings.ToLower(account)]
	switch {
	case account == "":
	case !ok:
		row.Reject(personWorkplace, "%s", record.WorkplaceRule)
	case other == "" || other == u.ID:
		r.workplaces[strings.ToLower(account)] = u.ID
		return account
	case r.known.Own[other]:
		row.Reject(personWorkplace, "已由%s（%s）使用，不得多人共用", r.known.Users[other].Name, other)
	default:
		row.Reject(personWorkplace, "已用于您管理范围以外的账号")
	}

	return ""
}
