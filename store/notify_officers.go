package store

import (
	"fmt"
	"slices"
	"strings"

	"gorm.io/gorm"

	"gongzhi/internal/notify"
	"gongzhi/internal/record"
	"gongzhi/procedure"
)

// officers are the operators and administrators of a day, with the paths of all units.
type officers struct {
	posts []officerPost
	paths map[string]string // by code
}

type officerPost struct{ Role, UserID, Name, Path, District string }

func readOfficers(tx *gorm.DB, day string) (officers, error) {
	o := officers{paths: map[string]string{}}
	err := fresh(tx).Table("posts").Select("posts.role, posts.user_id, users.name, units.path, units.district").
		Joins("JOIN units ON units.code = posts.unit").Joins("JOIN users ON users.id = posts.user_id").
		Where("posts.role IN ? AND NOT users.disabled", []procedure.Role{procedure.Operator, procedure.Admin}).
		Where("posts.from_day <= ? AND (posts.to_day = '' OR posts.to_day >= ?)", day, day).Order("posts.user_id").Scan(&o.posts).Error
	if err != nil {
		return o, fmt.Errorf("read the officers: %w", err)
	}
	var units []struct{ Code, Path string }
	if err := fresh(tx).Table("units").Select("code, path").Scan(&units).Error; err != nil {
		return o, fmt.Errorf("read the units: %w", err)
	}
	for _, u := range units {
		o.paths[u.Code] = u.Path
	}
	return o, nil
}

// over returns the officers of some roles whose area contains a unit. Without a unit it returns those of all areas.
func (o officers) over(unit string, roles ...procedure.Role) (people []notify.Person) {
	for _, post := range o.posts {
		area := record.AreaOf(record.Unit{Path: post.Path, District: post.District})
		p := notify.Person{User: post.UserID, Name: post.Name}
		if slices.Contains(roles, procedure.Role(post.Role)) && (unit == "" || strings.HasPrefix(o.paths[unit], area)) && !slices.Contains(people, p) {
			people = append(people, p)
		}
	}
	return people
}
