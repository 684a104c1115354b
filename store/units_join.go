package store

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"gongzhi/internal/record"
	"gongzhi/procedure"
	"gongzhi/procedure/flow"
	"gongzhi/store/db"
)

// A street that was its own district joins a real one. What the district has applies; what it lacks is taken over from the street.

// nameDepartments names the departments that the street had created below itself. Only a person can tell which of the district's they are.
func (o *reorganiser) nameDepartments() error {
	var names []string
	for _, code := range o.moved {
		if u := o.after[code]; u.Level == procedure.Department && !u.Disabled {
			names = append(names, u.Name)
		}
	}
	if len(names) > 0 {
		o.say("街道下面的部门仍在街道下面：%s。区里也有的，请随后合并；没有的，请划转到区。", strings.Join(names, "、"))
	}
	return nil
}

// joinDefinitions gives the street's definitions to the district. One with the name of a definition in force there is retired.
func (o *reorganiser) joinDefinitions() error {
	var rows []struct {
		Kind, District, Body string
	}
	err := o.tx.Table("definitions").Select("definitions.kind, definitions.district, definition_versions.body").
		Joins("JOIN definition_versions ON definition_versions.kind = definitions.kind AND definition_versions.version = definitions.version").
		Where("definitions.district IN ? AND definitions.retired = ?", []string{o.Unit, o.To}, false).Order("definitions.kind").Scan(&rows).Error
	if err != nil {
		return fmt.Errorf("read the definitions: %w", err)
	}
	names, taken := make([]string, len(rows)), map[string]bool{}
	for i, row := range rows {
		d, err := db.Decode[flow.Definition](row.Body)
		if err != nil {
			return fmt.Errorf("read the definition %s: %w", row.Kind, err)
		}
		names[i] = d.Name
		if row.District == o.To {
			taken[d.Name] = true
		}
	}
	for i, row := range rows {
		switch {
		case row.District == o.To:
		case taken[names[i]]:
			o.say("区里已有事项「%s」，以后用区里的；街道的停用，在办的照常办完。", names[i])
			if err := o.tx.Model(&definitionRow{}).Where("kind = ?", row.Kind).Update("retired", true).Error; err != nil {
				return fmt.Errorf("retire the definition: %w", err)
			}
		default:
			o.say("事项「%s」成为全区的事项，各个版本都保留。", names[i])
		}
	}
	if err := o.tx.Exec("UPDATE definitions SET district = ?, revision = revision + 1 WHERE district = ?", o.To, o.Unit).Error; err != nil {
		return fmt.Errorf("move the definitions: %w", err)
	}
	o.say("已有的编号不变，以后发起的办件以 %s 开头。", o.To)
	return nil
}

// joinIndicators gives the street's indicators to a district that has set none.
func (o *reorganiser) joinIndicators() error {
	var rows []indicatorSheetRow
	if err := o.tx.Where("district = ?", o.Unit).Find(&rows).Error; err != nil || len(rows) == 0 {
		return err
	}
	rows[0].District = o.To
	result := db.Once(o.tx, "district").Create(&rows[0])
	if result.RowsAffected > 0 {
		o.say("区里还没有设定指标，沿用街道的。")
	} else {
		o.say("以后用区里的指标。")
	}
	return result.Error
}

// joinCustomPosts gives the posts that the street has defined to the district. A title that is taken there gets the street's name.
func (o *reorganiser) joinCustomPosts() error {
	var rows []customPostRow
	if err := o.tx.Where("owner IN ?", []string{o.Unit, o.To}).Order("title").Find(&rows).Error; err != nil {
		return fmt.Errorf("read the custom posts: %w", err)
	}
	var titles []string
	for _, row := range rows {
		if row.Owner != o.Unit {
			continue
		}
		if slices.ContainsFunc(rows, func(other customPostRow) bool { return other.Owner == o.To && other.Title == row.Title }) {
			row.Title += "（" + o.before[o.Unit].Name + "）"
		}
		row.Owner, row.Version, titles = o.To, row.Version+1, append(titles, row.Title)
		err := db.Replace(o.tx, "id").Create(&row).Error
		if err == nil {
			err = o.tx.Model(&postRow{}).Where("custom = ?", row.ID).Update("role_name", row.Title).Error
		}
		if err != nil {
			return fmt.Errorf("move the custom post: %w", err)
		}
	}
	if len(titles) > 0 {
		o.say("街道自设的岗位成为全区的，任职不变：%s。", strings.Join(titles, "、"))
	}
	return nil
}

// joinPosts settles the district's duties that the street held. Its administrator, operator and auditor would govern the whole
// district, so their posts end where the district has its own. The other posts stay for the running cases: see afterJoining.
func (o *reorganiser) joinPosts() error {
	posts, err := o.standingPosts(subtree(o.tx, o.after[o.To].Path))
	if err != nil {
		return err
	}
	var ended, officers, staying []string
	for _, p := range posts {
		role := procedure.Role(p.Role)
		replaces := func(q postRow) bool {
			return q.Role == p.Role && q.UserID != nil && q.FromDay <= o.day.String() && !slices.Contains(o.moved, q.Unit)
		}
		switch {
		case p.UserID == nil || !slices.Contains(o.moved, p.Unit) || !role.OfDistrict():
		case !slices.Contains(procedure.Separated(), role):
			staying = append(staying, p.title())
		case !slices.ContainsFunc(posts, replaces):
			officers = append(officers, p.title())
			if err := o.widenTrust(*p.UserID); err != nil {
				return err
			}
		default:
			ended = append(ended, p.title())
			if err := endPost(o.tx, p.ID, o.day.AddDays(-1).String()); err != nil {
				return err
			}
		}
	}
	if len(ended) > 0 {
		o.say("区里已有人担任，街道的这些岗位免去：%s。", strings.Join(ended, "、"))
	}
	if len(officers) > 0 {
		o.say("区里还没有人担任，以后管全区：%s。", strings.Join(officers, "、"))
	}
	if len(staying) > 0 {
		o.say("街道代行的区级岗位保留，办完手上的办件后请免去：%s。新的办件交给区里的岗位，区里没有的仍交给他们；其中准入办、督查、全区查阅看得到全区的办件。",
			strings.Join(staying, "、"))
	}
	return nil
}

// afterJoining narrows the units with a post where a street has joined the district. The street's earlier cases stay within the
// street. A district's duty that the street held serves these cases while somebody holds it, and the district's cases only if no
// other unit has it.
func (r *Reader) afterJoining(ctx context.Context, q record.HolderQuery, district record.Unit, rows []unitRow) ([]unitRow, error) {
	var joined []unitRow
	if err := r.db.Read(ctx).Where("district = ? AND joined = ?", district.Code, true).Find(&joined).Error; err != nil {
		return nil, fmt.Errorf("read the streets that have joined: %w", err)
	}
	duty := q.Seat.Role.OfDistrict()
	if len(joined) == 0 || !duty && q.District == district.Code {
		return rows, nil
	}
	var own, districts, others []unitRow
	for _, u := range rows {
		i := slices.IndexFunc(joined, func(street unitRow) bool { return strings.HasPrefix(u.Path, street.Path) })
		if i < 0 {
			districts = append(districts, u)
			continue
		}
		manned, err := r.Manned(ctx, procedure.Holder{Unit: u.Code, Role: q.Seat.Role}, q.Day)
		switch {
		case err != nil:
			return nil, err
		case duty && !manned:
		case joined[i].Code == q.District:
			own = append(own, u)
		default:
			others = append(others, u)
		}
	}
	switch {
	case len(own) > 0 || !duty:
		return own, nil
	case len(districts) > 0:
		return districts, nil
	}
	return others, nil
}
