package catalog

import _ "gongzhi/internal/admissions/admission"
