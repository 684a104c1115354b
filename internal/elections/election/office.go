package election

import (
	"context"
	"regexp"
	"slices"
	"strings"

	"gongzhi/internal/procedure/blocks"
)

// Office is the address and telephone at which residents reach the election committee. Notices that ask them to act
// state it.
type Office struct {
	OfficeAddress string `json:"office_address,omitempty"` // the address, with the opening hours
	OfficePhone   string `json:"office_phone,omitempty"`
}

// openingHours matches a time of day, or the days on which an office is open.
var openingHours = regexp.MustCompile(`[0-9０-９]\s*[:：点时]|[上下]午|每[天日周]|工作日|(周|星期)[一二三四五六日]`)

// addressWithoutHours returns the address up to the first comma or semicolon, after which the form asks for the hours.
// It returns "" if that part has hours too.
func (o Office) addressWithoutHours() string {
	address := o.OfficeAddress
	if at := strings.IndexAny(address, "，,；;"); at >= 0 {
		address = address[:at]
	}
	if openingHours.MatchString(address) {
		return ""
	}
	return strings.TrimSpace(address)
}

// OfficeFields are the fields of Office.
var OfficeFields = []string{"office_address", "office_phone"}

// invitingNotices are the notices that ask residents to register, to nominate or to object.
var invitingNotices = []string{
	"registration", NoticeRoll, "households", "nomination", NoticeNominees, NoticeRenominated,
}

// officeRows returns the address and the telephone for a notice that asks residents to act, and nil for any other.
func (f Form) officeRows(what string) (rows blocks.Body) {
	isScheme := f.Partial && what == NoticeDay // it calls for nominations
	if !isScheme && !slices.Contains(invitingNotices, what) {
		return nil
	}
	if address := strings.TrimSpace(f.OfficeAddress); address != "" {
		rows = blocks.Pair("选举委员会办公地点", address)
	}
	if phone := strings.TrimSpace(f.OfficePhone); phone != "" {
		rows = blocks.Join(rows, blocks.Pair("联系电话", phone))
	}
	return rows
}

// proposeOffice warns of a form without an office, and proposes that of the community's latest election that has one.
func (ch *checker) proposeOffice(ctx context.Context, r Records, _ *history) error {
	if ch.form.Office != (Office{}) || ch.past {
		return nil
	}
	ch.Warn("election.office", "office_address", "未填写办公地点和电话，公告中将缺少居民办理登记、提名和申诉的地点")
	earlier, err := r.Mentioning(ctx, ch.form.Community, Kind)
	for _, filed := range slices.Backward(earlier) {
		if f := readForm(filed.Form); f.Community == ch.form.Community && f.Office != (Office{}) {
			ch.propose("office_address", f.OfficeAddress)
			ch.propose("office_phone", f.OfficePhone)
			break
		}
	}
	return err
}
