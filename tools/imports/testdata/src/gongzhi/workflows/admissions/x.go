package admissions

import _ "gongzhi/internal/admissions/admission"
