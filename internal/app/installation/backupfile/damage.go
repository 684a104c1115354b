package backupfile

import (
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"gongzhi/calendar"
)

// Damage is the attachments that one backup was the first to find missing or altered, and that are so still.
type Damage struct {
	// IntactAt is the time of the last good backup before that one, or zero.
	IntactAt time.Time `json:"intact_at"`
	// Cases has a case's number by the path of each file. It has no names of files, which may be private.
	Cases map[string]string `json:"cases"`
}

// Describe names the first few files with their cases, and the day of the backup that has them intact.
func (d Damage) Describe() string {
	var files []string
	for _, path := range slices.Sorted(maps.Keys(d.Cases))[:min(len(d.Cases), 3)] {
		files = append(files, d.Cases[path]+" 的 "+path)
	}

	var intact string
	if !d.IntactAt.IsZero() {
		intact = d.IntactAt.In(calendar.Zone).Format("损坏前的最后一次备份在 2006年1月2日。")
	}
	return fmt.Sprintf("%d 个附件缺少或已损坏（如 %s）。%s请按手册「找回单个附件」处理，清单见 verify all。",
		len(d.Cases), strings.Join(files, "、"), intact)
}

// DamageAfter returns the value of DamageSetting after a good backup that has found the files in cases damaged.
func (h History) DamageAfter(cases map[string]string) string {
	var all []Damage
	unknown := maps.Clone(cases)
	for _, earlier := range h.Damage {
		left := Damage{IntactAt: earlier.IntactAt, Cases: map[string]string{}}
		for path := range earlier.Cases {
			if number, isDamaged := unknown[path]; isDamaged {
				left.Cases[path] = number
				delete(unknown, path)
			}
		}
		all = append(all, left)
	}

	all = append(all, Damage{IntactAt: h.Good, Cases: unknown})
	text, _ := json.Marshal(slices.DeleteFunc(all, func(d Damage) bool { return len(d.Cases) == 0 })) // it cannot fail
	return string(text)
}
