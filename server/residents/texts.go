package residents

import (
	"encoding/json"
	"strings"

	"gongzhi/internal/procedure/flow"
	"gongzhi/internal/record"
)

// smsField returns the field to whose number text messages go, or "" if none are sent.
func (s *Service) smsField(d *flow.Definition) string {
	if !s.SMS {
		return ""
	}
	return d.ResidentPhone()
}

// residentFields returns a form's public fields. If SMS is on, the phone field's help adds that case number and
// result are texted.
func (s *Service) residentFields(d *flow.Definition) []flow.Field {
	fields := d.ResidentFields()
	for i, f := range fields {
		if f.Name == s.smsField(d) {
			fields[i].Help = strings.TrimPrefix(
				strings.TrimSuffix(f.Help, "。")+"。填写手机号后，编号和结果将以短信通知您", "。",
			)
		}
	}
	return fields
}

// sendsSMS reports whether a form has a mobile number to which text messages go.
func (s *Service) sendsSMS(d *flow.Definition, form []byte) bool {
	var values map[string]any
	_ = json.Unmarshal(form, &values) // the intake has read it
	typed, _ := values[s.smsField(d)].(string)
	return len(record.Mobiles(typed)) > 0
}
