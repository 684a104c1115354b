package store

import (
	"fmt"
	"strings"
	"time"

	"gorm.io/gorm"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
)

// OfficersOver returns the people who hold one of the roles at a moment, in the district or the city of the
// unit with a path.
func OfficersOver(tx *gorm.DB, path string, at time.Time, roles ...procedure.Role) ([]procedure.Holder, error) {
	var posts []struct{ Unit, UserID, Path, District string }
	day := calendar.DateOf(at).String()
	err := tx.Table("posts").
		Select("posts.unit, posts.user_id, units.path, units.district").
		Joins("JOIN units ON units.code = posts.unit").
		Joins("JOIN users ON users.id = posts.user_id").
		Where("posts.role IN ? AND NOT users.disabled", roles).
		Where("posts.from_day <= ? AND (posts.to_day = '' OR posts.to_day >= ?)", day, day).
		Order("posts.id").
		Scan(&posts).Error
	if err != nil {
		return nil, fmt.Errorf("read the officers: %w", err)
	}

	var officers []procedure.Holder
	for _, post := range posts {
		if strings.HasPrefix(path, record.AreaOf(record.Unit{Path: post.Path, District: post.District})) {
			officers = append(officers, procedure.Holder{Unit: post.Unit, User: post.UserID})
		}
	}

	return officers, nil
}
